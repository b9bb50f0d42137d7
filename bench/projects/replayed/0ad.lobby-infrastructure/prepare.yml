- hosts: all
  become: true
  tasks:
    - file: {path: /etc/letsencrypt/live/lobby.example.org, state: directory}
    - shell: openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=lobby.example.org -keyout privkey.pem -out fullchain.pem
      args: {chdir: /etc/letsencrypt/live/lobby.example.org}
    - file: {path: /etc/letsencrypt/live/lobby.example.org/privkey.pem, mode: "0644"}
    - apt: {name: acl, update_cache: true}
