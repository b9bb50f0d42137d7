package dev.plumb.builtin.system;

import dev.plumb.diagnostic.Language;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.internal.Creation;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.Secret;
import dev.plumb.value.UserName;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** The arguments for a user's own SSH key, and how it is found and created. */
record SshKeyOptions(
    @Arg(
            doc =
                "Whether the user has an SSH key. A missing one is created; an"
                    + " existing one is kept.")
        boolean generateSshKey,
    @Arg(
            doc =
                "The file of the private key, relative to the home directory. Default: .ssh/id_ and the type.",
            example = ".ssh/deploy")
        Optional<String> sshKeyFile,
    @Arg(doc = "The type of a new key." + Creation.DOC, example = "ed25519", defaultValue = "rsa")
        String sshKeyType,
    @Arg(
            doc = "The size of a new key. Default: ssh-keygen's default." + Creation.DOC,
            example = "4096")
        Optional<Integer> sshKeyBits,
    @Arg(
            doc = "The comment of a new key. Default: the user and the host." + Creation.DOC,
            example = "backups")
        Optional<String> sshKeyComment,
    @Arg(
            doc = "The passphrase of a new key. Default: none." + Creation.DOC,
            example = "${key_passphrase}")
        Optional<Secret> sshKeyPassphrase,
    @Canonical.Omitted Language language) {

  /** The key, as it is reported: its public part may be missing. */
  record Key(String file, String publicKey, String fingerprint) {}

  // The user runs these scripts: root must not follow links in a directory of the user.
  private static final String FIND =
      """
      # SSH key of
      getent passwd "$1" >/dev/null || { [ $? = 2 ] && exit 0; }
      su=su; [ "$(id -u)" != 0 ] || ! command -v runuser >/dev/null || su=runuser
      $su -s /bin/sh "$1" -c '
      case $KEY in /*) ;; *) cd 2>/dev/null || exit 0 ;; esac
      [ -e "$KEY" ] || [ -e "$KEY.pub" ] || exit 0
      [ -e "$KEY.pub" ] || [ ! -e "$KEY.plumb-new.pub" ] || exit 0
      case $KEY in /*) echo "$KEY" ;; *) echo "$HOME/$KEY" ;; esac
      if [ -e "$KEY.pub" ]; then head -n 1 -- "$KEY.pub"; else echo; fi
      [ -e "$KEY" ] || KEY=$KEY.pub
      ssh-keygen -l -f "$KEY" </dev/null'
      """;

  private static final ShellScript CREATE =
      ShellScript.of(SshKeyOptions.class, "ssh-key-options-create.sh");

  private String file() {
    return sshKeyFile.filter(path -> !path.isEmpty()).orElse(".ssh/id_" + sshKeyType);
  }

  Probe<Optional<Key>> probe(UserName user) {
    if (!generateSshKey) {
      return Probe.constant(Optional.empty());
    }
    return Probe.output(Command.shell(FIND, user.value()).withEnvironment(Map.of("KEY", file())))
        .flatMap(out -> {
          List<String> lines = out.lines().toList();
          return lines.isEmpty()
              ? Reading.of(Optional.empty())
              : lines.size() == 3
                  ? Reading.of(Optional.of(new Key(lines.get(0), lines.get(1), lines.get(2))))
                  : Reading.unreadable("The SSH key of the user could not be read: " + out);
        });
  }

  Step create(UserName user) {
    return new Step.Run(
        CREATE
            .command(user.value())
            .withEnvironment(
                Map.of(
                    "KEY",
                    file(),
                    "AS_ANSIBLE",
                    AnsibleRule.KEY_OF_USER.appliesTo(language) ? "yes" : "",
                    "TYPE",
                    sshKeyType,
                    "PASSPHRASE",
                    sshKeyPassphrase.map(Secret::reveal).orElse(""),
                    "BITS",
                    sshKeyBits.filter(bits -> bits > 0).map(String::valueOf).orElse(""),
                    "COMMENT",
                    sshKeyComment.orElse(""))));
  }

  Creation creation(UserName user, Optional<Key> key) {
    // As in "256 SHA256:DIGEST COMMENT (ED25519)".
    String shown = key.map(Key::fingerprint).orElse("");
    String type = " (" + sshKeyType.toUpperCase(Locale.ROOT) + ")";
    int bits = sshKeyBits.filter(_ -> !sshKeyType.startsWith("ed25519")).orElse(0);
    return Creation.of(
            "The SSH key of %s exists already".formatted(user),
            key.isPresent(),
            "To get a new key, remove both of its files, or set another \"ssh_key_file\".")
        .identifiedBy(file())
        .with("ssh_key_type", sshKeyType, "rsa", Creation.Found.of(shown.endsWith(type)))
        .with(
            "ssh_key_bits",
            sshKeyBits,
            Creation.Found.of(bits <= 0 || shown.startsWith(bits + " ")))
        .with(
            "ssh_key_comment",
            sshKeyComment,
            Creation.Found.sameIf(shown.contains(" " + sshKeyComment.orElse("") + " (")))
        .with("ssh_key_passphrase", sshKeyPassphrase, Creation.Found.UNKNOWN);
  }
}
