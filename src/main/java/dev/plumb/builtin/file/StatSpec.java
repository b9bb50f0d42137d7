package dev.plumb.builtin.file;

import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.DigestAlgorithm;
import dev.plumb.module.Arg;
import dev.plumb.value.RemotePath;

/** What module {@code stat} is asked for. */
record StatSpec(
    @Arg(
            doc = "The path to inspect.",
            example = "/etc/etcd/etcd.conf",
            aliases = {"dest", "name"})
        RemotePath path,
    @Arg(doc = "Whether to inspect the target of a link instead of the link.") boolean follow,
    @Arg(doc = "Whether to take the digest of a file's content.", defaultValue = "true")
        boolean getChecksum,
    @Arg(
            doc = "The kind of digest.",
            example = "sha256",
            defaultValue = "sha1",
            aliases = {"checksum", "checksum_algo"})
        DigestAlgorithm checksumAlgorithm,
    @Arg(
            doc =
                "Whether to return mimetype and charset. They are \"unknown\" without the program file. In Ansible content, the default is true.",
            ansibleDefault = "true",
            aliases = {"mime", "mime_type", "mime-type"})
        boolean getMime,
    @Arg(
            doc =
                "Whether to return attr_flags, attributes and version, as lsattr prints them. In Ansible content, the default is true.",
            ansibleDefault = "true",
            aliases = {"attr", "attributes"})
        boolean getAttributes,
    @Arg(doc = "Whether to return selinux_context, as a list of user, role, type and level.")
        boolean getSelinuxContext,
    @Arg(doc = "Whether to return md5, as Ansible did before 2.16.") boolean getMd5,
    Language language) {}
