package dev.plumb.builtin.cluster.preflight;

import dev.plumb.module.Arg;
import dev.plumb.value.Canonical;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;

record PreflightSpec(
    @Arg(
            doc =
                "The address at which the other hosts reach this one. It must be on one"
                    + " of its links and unique.",
            example = "192.168.199.108")
        Optional<String> address,
    @Arg(
            doc =
                "TCP ports that must be free or in use by the given systemd unit; docker"
                    + " includes its containers.",
            example = "{2379: etcd, 179: docker}")
        Map<String, String> ports,
    @Arg(
            doc =
                "Debian packages, each with an exclusive upper bound for the installed or"
                    + " candidate version.",
            example = "{docker.io: '23', etcd-server: '3.6'}")
        Map<String, String> packages,
    @Arg(
            doc =
                "Modules or file systems that the kernel must support, built in or"
                    + " loadable. Assumed present if the kernel does not list its modules."
                    + " cgroup/NAME is a controller of cgroup v1, which must be mounted.",
            example = "[overlay, bridge, veth]")
        List<String> kernel,
    @Arg(
            doc = "Directories, each with the free space in MiB that its file system must have.",
            example = "{/var/lib: 1024}")
        Map<String, Integer> space,
    @Arg(
            doc = "Planned downloads. If a host does not have the file yet, the URL must answer.",
            example = "[{url: 'https://example.org/tool', dest: /usr/local/bin/tool}]")
        List<Download> downloads,
    @Arg(
            doc =
                "Further problems as strings, computed by expressions. Empty strings are ignored.",
            example = "['etcd_token is not set.']")
        List<String> problems,
    @Arg(
            doc = "Maximum difference between the clocks of the hosts.",
            example = "10s",
            defaultValue = "10s")
        Duration clocksWithin,
    @Arg(
            doc =
                "Systems that the host can have: the ID of /etc/os-release, optionally with its"
                    + " VERSION_ID (default: any). Only a release that is named here can lack"
                    + " package lists for the argument packages. Like architectures and packet_filter, it"
                    + " is only a warning on a host where a unit of the argument ports runs.",
            example = "[debian 12, ubuntu]")
        @Canonical.Added
        List<String> systems,
    @Arg(
            doc = "Architectures that the host can have, as uname -m prints them (default: any).",
            example = "[x86_64]")
        @Canonical.Added
        List<String> architectures,
    @Arg(
            doc = "Debian packages and absolute paths that must not exist.",
            example = "[docker-ce, /snap/bin/docker]")
        @Canonical.Added
        List<String> conflicts,
    @Arg(
            doc = "Kernel settings, each with the values that it can have; the first is proposed.",
            example = "{net.ipv4.conf.all.rp_filter: ['1', '0']}")
        @Canonical.Added
        Map<String, List<String>> sysctl,
    @Arg(
            doc =
                "Whether to refuse a host with firewalld, ufw, or a policy that drops incoming or"
                    + " forwarded packets, other than docker's.",
            example = "true",
            defaultValue = "false")
        @Canonical.Added
        boolean packetFilter,
    @Arg(
            doc = "What to do if the argument address is a public one.",
            example = "refuse",
            defaultValue = "allow")
        @Canonical.Added
        PublicAddress publicAddress,
    @Arg(
            doc = "A sentence that follows each problem of system, architecture or package.",
            example = "Or choose another stack.")
        @Canonical.Added
        Optional<String> alternative,
    @Arg(
            doc = "Strings to report as a warning. Empty strings are ignored.",
            example = "['etcd_tls is not set.']")
        @Canonical.Added
        List<String> warnings,
    @Arg(
            doc = "Strings that refuse the run with status 6. Empty strings are ignored.",
            example = "['The data directory cannot move.']")
        @Canonical.Added
        List<String> refusals) {

  enum PublicAddress {
    ALLOW,
    WARN,
    REFUSE
  }

  String remedy() {
    return alternative.orElse("");
  }

  PreflightSpec {
    for (String port : ports.keySet()) {
      if (!port.matches("\\d{1,5}") || Integer.parseInt(port) > 65535) {
        throw new IllegalArgumentException(
            "must have numeric \"ports\" such as {2379: etcd}, but has \"" + port + "\"");
      }
    }
  }

  /** A planned download. */
  record Download(
      @Arg(doc = "The URL.", example = "https://example.org/tool") String url,
      @Arg(doc = "The destination on the host.", example = "/usr/local/bin/tool") RemotePath dest,
      @Arg(
              doc = "The digest of the complete file: algorithm, colon, digits.",
              example = "sha1:6fcf9dfbd479ed82697fee719b9f8c610a11ff2a")
          Optional<String> checksum,
      @Arg(doc = "A string that the complete file contains.", example = "'\"version\": \"5.3.0\"'")
          Optional<String> holds) {

    Download {
      checksum = checksum.filter(sum -> !sum.isEmpty());
    }
  }
}
