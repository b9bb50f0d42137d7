- hosts: all
  become: true
  tasks:
    - apt: {name: [fish, curl, python3-requests, apt-listchanges, docker.io, docker-cli, docker-compose], update_cache: true}
