- hosts: all
  become: true
  tasks:
    - apt: {name: [fish, curl, apt-listchanges, docker.io, docker-cli, docker-compose], update_cache: true}
