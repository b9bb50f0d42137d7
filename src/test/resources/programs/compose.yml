# Debian 12 has no Compose v2, so it comes from conda-forge. The control machine downloads it.
- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [docker.io, busybox-static, zstd], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      delegate_to: localhost
      get_url:
        url: ${from_json(pipe('micromamba config list --json --all channel_alias')).channel_alias}/conda-forge/linux-64/docker-compose-5.5.1-hfc2019e_0.conda
        checksum: sha256:3e0d851dd1a79de75ae7b07d4821179dac2724d870a76b207a6832670bec1bc0
        dest: ../../../../target/compose.conda
        mode: "0644"
      register: download
    - tags: prepare
      copy: {src: "${download.dest}", dest: /srv/compose/, mode: "0644"}
    - tags: prepare
      shell: |
        set -ex
        cd /srv/compose
        python3 -m zipfile -e compose.conda .
        tar -xf pkg-*.tar.zst
        install -D bin/docker-compose /root/.docker/cli-plugins/docker-compose
        systemctl start docker
        tar -cC /bin busybox | docker import - composed
        echo "PRICE='5\$'" >app.env
        cat >compose.yml <<EOF
        x-common: &common {image: composed, pull_policy: never, command: /busybox sleep 999, stop_signal: KILL}
        services:
          app: {<<: *common, env_file: app.env, volumes: [./app.env:/app.env]}
          beside: {<<: *common, network_mode: 'service:app', pid: 'service:app', volumes_from: ['app:ro']}
        EOF
    - tags: create
      docker_compose_v2: {project_src: /srv/compose}
    - tags: created
      command: docker exec compose-app-1 /busybox true
    - tags: remove
      docker_compose_v2: {project_src: /srv/compose, state: absent}
    - tags: clean
      shell: |
        docker rmi composed
        rm -r /srv/compose /root/.docker/cli-plugins
