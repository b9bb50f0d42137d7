package dev.plumb.lab;

import static dev.plumb.lab.LabHosts.output;
import static org.assertj.core.api.Assertions.assertThat;

/** Programs of Debian 13 for a lab host that has the package docker.io of any release. */
final class NewerDocker {

  private NewerDocker() {}

  /** Debian 12 has only version 1. */
  static void installCompose(String host) {
    if (LabHosts.on(host, "docker compose version").status() != 0) {
      unpack(host, "docker-compose");
    }
  }

  /** Lets dockerd keep its images as a new Docker 29 does. */
  static void useContainerdStore(String host) {
    output(host, "systemctl stop docker.socket docker containerd");
    unpack(host, "docker.io docker-cli docker-buildx containerd");
    output(
        host,
        """
        set -e; mkdir -p /etc/docker; echo '{"features": {"containerd-snapshotter": true}}' >/etc/docker/daemon.json
        systemctl daemon-reload; systemctl start docker
        """);
    assertThat(output(host, "docker info")).contains("io.containerd.snapshotter");
  }

  private static void unpack(String host, String packages) {
    output(
        host,
        """
        set -e; cd $(mktemp -d); mkdir -p lists/partial
        awk '$1 == "deb" { print "deb", $2, "trixie main"; exit }' /etc/apt/sources.list >sources.list
        set -- -o Dir::Etc::sourcelist=$PWD/sources.list -o Dir::Etc::sourceparts=- -o Dir::State::lists=$PWD/lists -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=
        apt-get "$@" update; apt-get "$@" download %s
        for package in *.deb; do dpkg-deb --fsys-tarfile $package | tar -xC / --keep-directory-symlink ./usr; done
        """
            .formatted(packages));
  }
}
