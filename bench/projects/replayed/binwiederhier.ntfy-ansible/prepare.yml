- hosts: all
  become: true
  tasks:
    - file: {path: /etc/letsencrypt/live/dev.ntfy.sh, state: directory}
    - shell: openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=dev.ntfy.sh -keyout privkey.pem -out fullchain.pem
      args: {chdir: /etc/letsencrypt/live/dev.ntfy.sh}
    - lineinfile: {path: /etc/hosts, line: 127.0.0.1 ntfy.sh}
