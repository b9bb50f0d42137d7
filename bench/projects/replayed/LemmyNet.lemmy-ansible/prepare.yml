- hosts: all
  become: true
  tasks:
    - file: {path: /etc/letsencrypt/live/example.com, state: directory}
    - shell: openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=example.com -keyout privkey.pem -out fullchain.pem
      args: {chdir: /etc/letsencrypt/live/example.com}
