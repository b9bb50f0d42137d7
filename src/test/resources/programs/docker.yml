- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [docker.io, docker-registry, apache2-utils, busybox-static], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        mkdir -p /srv/image
        cp /bin/busybox /srv/image
        printf 'FROM scratch\nCOPY busybox /\nSTOPSIGNAL 9\nCMD ["/busybox", "sleep", "999"]\n' >/srv/image/Dockerfile
        htpasswd -Bbc /srv/image/users lab secret
        sed -i 's|path: /etc/docker/registry$|path: /srv/image/users|' /etc/docker/registry/config.yml
        systemctl start docker
        systemctl restart docker-registry
        docker build -t localhost:5000/pushed /srv/image
        docker login -u lab -p secret localhost:5000
        docker push localhost:5000/pushed
        docker rmi localhost:5000/pushed
        docker logout localhost:5000
    - tags: create
      block:
        - docker_login: {registry_url: 'localhost:5000', username: lab, password: secret}
        - docker_image_pull: {name: 'localhost:5000/pushed', pull: not_present}
        - docker_image_build: {name: built, path: /srv/image}
        - docker_network: {name: six, enable_ipv6: true, ipam_config: [{subnet: 'fd00:6::/64'}]}
        - docker_volume: {name: data, labels: {a: b}}
        - docker_container: {name: app, image: built, volumes: ['data:/data']}
    - tags: created
      shell: |
        set -ex
        docker image inspect localhost:5000/pushed
        docker exec app /busybox ls /data
    - tags: remove
      block:
        - docker_container: {name: app, state: absent}
        - docker_network: {name: six, state: absent}
        - docker_volume: {name: data, state: absent}
        - docker_image: {name: '${item}', state: absent}
          loop: [built, 'localhost:5000/pushed']
        - docker_login: {registry_url: 'localhost:5000', state: absent}
    - tags: clean
      shell: |
        rm -r /srv/image
        systemctl disable --now docker-registry
