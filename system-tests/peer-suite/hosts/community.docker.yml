packages: [busybox-static, docker.io, python3-docker, python3-requests]
renewed: [/var/lib/containerd/]
# No registry is reachable, so the tests' images are made of busybox.
start: |
  systemctl start docker
  docker swarm leave --force 2>/dev/null || :
  docker ps -aq | xargs -r docker rm -f
  docker network prune -f
  docker volume prune -f
  [ ! -e /run/image ] || exit 0
  mkdir -p /run/image/bin /run/image/tmp /run/image/etc
  cp /bin/busybox /run/image/bin
  chroot /run/image /bin/busybox --install -s /bin
  for tag in first second; do
    echo $tag >/run/image/etc/issue
    tar -cC /run/image . | docker import --change 'CMD ["/bin/sh"]' --change 'ENV PATH=/bin' - localhost/peer:$tag
  done
variables:
  docker_api_version: "1.41"
  docker_cli_version: "20.10.24"
  docker_py_version: "5.0.3"
  docker_test_image_alpine: localhost/peer:first
  docker_test_image_alpine_different: localhost/peer:second
  docker_test_image_hello_world: localhost/peer:second
