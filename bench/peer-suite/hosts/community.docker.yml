# Debian 12 has no compose 2 and no buildx.
release: 13
packages: [apache2-utils, busybox-static, docker-buildx, docker-cli, docker-compose, docker-registry, docker.io, python3-cryptography, python3-docker, python3-requests, python3-yaml]
renewed: [/files/, /root/.docker/, /var/lib/containerd/]
# No public registry is reachable. The tests' images are made of busybox, in a registry on port 5000; ports 5001 and 5002 require a login.
start: |
  systemctl start docker
  docker swarm leave --force 2>/dev/null || :
  docker ps -aq | xargs -r docker rm -f
  docker system prune -af --volumes
  docker volume prune -af
  rm -rf /root/.docker /files /run/registry/docker/registry/v2/repositories/test
  if [ ! -e /run/image ]; then
    mkdir -p /run/image/bin /run/image/tmp /run/image/etc /run/registry
    cd /run/registry
    htpasswd -Bbc users testuser hunter2
    for port in 5000 5001 5002; do
      printf 'version: 0.1\nlog: {level: error, accesslog: {disabled: true}}\nstorage: {filesystem: {rootdirectory: /run/registry}}\nhttp: {addr: "127.0.0.1:%s"}\n' $port >$port.yml
      [ $port = 5000 ] || echo 'auth: {htpasswd: {realm: peer, path: /run/registry/users}}' >>$port.yml
      systemd-run -q docker-registry serve /run/registry/$port.yml
    done
    cd /run/image
    cp /bin/busybox bin
    chroot . /bin/busybox --install -s /bin
    printf 'root:x:0:0::/root:/bin/sh\nnobody:x:65534:65534::/:/bin/false\n' >etc/passwd
    printf 'root:x:0:\nnobody:x:65534:\n' >etc/group
    printf '#!/bin/sh\n[ -z "$2" ] || { sleep "$2"; touch /tmp/healthy; }\nexec sleep "${1:-0}"\n' >main
    chmod +x main
    image() {
      name=localhost:5000/$1
      shift
      echo "$name" >etc/issue
      tar -c . | docker import --change 'ENV PATH=/bin' "$@" - "$name"
      docker push -q "$name"
    }
    for tag in alpine3.7 alpine3.8 busybox v1 v2; do image peer:$tag --change 'CMD ["/bin/sh"]'; done
    image peer:hello-world --change 'CMD ["/bin/echo", "Hello from Docker!"]'
    image peer:nginx --change 'CMD ["/bin/sleep", "10m"]' --change 'ENV NGINX_VERSION=1' --change 'LABEL maintainer=peer' --change 'EXPOSE 80'
    image simple:tag --change 'ENTRYPOINT ["/main"]'
    image healthcheck:check --change 'ENTRYPOINT ["/main"]' --change 'HEALTHCHECK --interval=1s --retries=1 --start-period=10s CMD test -e /tmp/healthy'
    for v in v1 v2; do
      docker inspect -f "\"docker_test_image_digest_$v\": \"{{slice (index .RepoDigests 0) 27}}\", \"docker_test_image_digest_${v}_image_ids\": [\"{{slice .Id 7}}\"]," localhost:5000/peer:$v
    done >/run/registry/variables
    docker inspect -f '"docker_test_image_hello_world_image_ids": ["{{.Id}}"]' localhost:5000/peer:hello-world >>/run/registry/variables
    docker image prune -af
  fi
host_variables: echo "{$(cat /run/registry/variables)}"
variables:
  docker_api_version: "1.45"
  docker_cli_version: "26.1.5"
  docker_compose_version: "2.26.1"
  docker_has_buildx: true
  docker_has_compose: true
  docker_py_version: "7.1.0"
  docker_test_image_alpine: localhost:5000/peer:alpine3.8
  docker_test_image_alpine_different: localhost:5000/peer:alpine3.7
  docker_test_image_busybox: localhost:5000/peer:busybox
  docker_test_image_digest_base: localhost:5000/peer
  docker_test_image_healthcheck: localhost:5000/healthcheck:check
  docker_test_image_hello_world: localhost:5000/peer:hello-world
  docker_test_image_hello_world_base: localhost:5000/peer
  docker_test_image_registry_nginx: localhost:5000/peer:nginx
  docker_test_image_simple_1: localhost:5000/simple:tag
  cryptography_version: {stdout: "43.0.0"}
  registry_address: localhost:5000
  registry_frontend_address: localhost:5001
  registry_frontend2_address: localhost:5002
