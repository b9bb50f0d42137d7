- hosts: all
  become: true
  vars:
    groups_to_create:
      - {name: developers, gid: 10000}
    users:
      - username: ann
        name: Ann Other
        groups: [developers, adm]
        uid: 1501
        home: /home/ann
        profile: |
          alias ll='ls -l'
        ssh_key:
          - "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGtyeXB0b2dyYXBoaWNhbGx5LW5vdC1hLXJlYWwtMQ ann@example.com"
      - username: bob
        name: Bob
        shell: /bin/sh
        uid: 1502
        append: true
        groups: [developers]
    users_deleted:
      - {username: games, name: Games, uid: 5, remove: false}
  roles:
    - singleplatform-eng.ansible-users
