package dev.plumb.builtin.cluster.preflight;

import dev.plumb.module.Arg;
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
        List<String> systems,
    @Arg(
            doc = "Architectures that the host can have, as uname -m prints them (default: any).",
            example = "[x86_64]")
        List<String> architectures,
    @Arg(
            doc = "Debian packages and absolute paths that must not exist.",
            example = "[docker-ce, /snap/bin/docker]")
        List<String> conflicts,
    @Arg(
            doc = "Kernel settings, each with the values that it can have; the first is proposed.",
            example = "{net.ipv4.conf.all.rp_filter: ['1', '0']}")
        Map<String, List<String>> sysctl,
    @Arg(
            doc =
                "Whether to refuse a host with firewalld, ufw, or a policy that drops incoming or"
                    + " forwarded packets, other than docker's.",
            example = "true",
            defaultValue = "false")
        boolean packetFilter,
    @Arg(
            doc = "What to do if the argument address is a public one.",
            example = "refuse",
            defaultValue = "allow")
        PublicAddress publicAddress,
    @Arg(
            doc = "A sentence that follows each problem of system, architecture or package.",
            example = "Or choose another stack.")
        Optional<String> alternative,
    @Arg(
            doc = "Strings to report as a warning. Empty strings are ignored.",
            example = "['No backup is made.']")
        List<String> warnings,
    @Arg(
            doc = "Strings that refuse the run with status 6. Empty strings are ignored.",
            example = "['The data directory cannot move.']")
        List<String> refusals,
    @Arg(
            doc = "The groups of the host, to which serves and without_router refer.",
            example = "[etcd, docker]")
        List<String> groups,
    @Arg(
            doc = "Ports of this host that others must reach. Nothing needs to listen on them.",
            example = "[{port: 2380, clients: [etcd]}]")
        List<Service> serves,
    @Arg(doc = "A group whose hosts this one must reach without a router.", example = "docker")
        Optional<String> withoutRouter,
    @Arg(
            doc =
                "Ranges of containers. They must not overlap each other or contain the address of a host."
                    + " An overlap with a network of a host is a warning.",
            example = "[{name: container_cidr, cidr: 192.0.2.0/24}]")
        List<Range> ranges,
    @Arg(
            doc =
                "Programs that the run installs with apt. If one is missing, apt's sources must answer.",
            example = "[dockerd]")
        List<String> installs,
    @Arg(
            doc =
                "Images that the run pulls. If one is missing, its registry or a mirror must have it.",
            example = "['redis:7']")
        List<String> pulls,
    @Arg(
            doc =
                "Settings that dockerd will get, as JSON. Their mirrors and proxies count for pulls, like those on the host.",
            example = "'{\"registry-mirrors\": [\"https://mirror.example.org\"]}'")
        Optional<String> dockerSettings,
    @Arg(
            doc = "Images that the first host builds, imports or loads if no host has them.",
            example = "[{image: 'base:latest', input: /srv/base.tar}]")
        List<Creation> creates,
    @Arg(
            doc = "Like downloads, but subject to the argument strict.",
            example = "[{url: 'https://example.org/key', dest: /etc/key}]")
        List<Download> fetches,
    @Arg(
            doc =
                "Whether one host that lacks a file of downloads reads it, to compare its checksum.",
            example = "true",
            defaultValue = "false")
        boolean checksums,
    @Arg(
            doc =
                "Whether the problems of serves, without_router, ranges, installs, pulls, creates, fetches and"
                    + " checksums stop the first run of a cluster. Otherwise they are warnings.",
            example = "true",
            defaultValue = "false")
        boolean strict,
    @Arg(
            doc =
                "Paths that show that the cluster exists, as does a running unit of the argument ports. The argument"
                    + " strict then has no effect.",
            example = "[/etc/docker/plumb-swarm]")
        List<RemotePath> clusterFiles) {

  enum Protocol {
    TCP,
    UDP
  }

  /** A port that other hosts use. */
  record Service(
      @Arg(doc = "The port.", example = "2380") int port,
      @Arg(doc = "Its protocol.", example = "udp", defaultValue = "tcp") Protocol protocol,
      @Arg(doc = "The groups whose hosts must reach it.", example = "[etcd]") List<String> clients,
      @Arg(doc = "Its address (default: the argument address).", example = "10.0.0.1")
          Optional<String> address) {}

  /** A range of addresses for containers. */
  record Range(
      @Arg(doc = "The setting that declares it.", example = "container_cidr") String name,
      @Arg(doc = "The range.", example = "192.0.2.0/24") String cidr,
      @Arg(
              doc =
                  "Whether a swarm takes its networks from it. Only its first /24 must then be apart from the"
                      + " earlier ranges, and the address of a host in it is a warning. It is ignored in a cluster that exists.")
          boolean swarmPool) {}

  /** An image that one host creates. */
  record Creation(
      @Arg(doc = "The image.", example = "'base:latest'") String image,
      @Arg(doc = "A path on the host, or a URL that the build reads.", example = "/srv/base.tar")
          String input,
      @Arg(doc = "A string that the page at that URL must contain.", example = "notebook-7.6.3")
          Optional<String> lists) {}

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
