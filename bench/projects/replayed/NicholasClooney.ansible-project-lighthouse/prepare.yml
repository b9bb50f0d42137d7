- hosts: all
  become: true
  tasks:
    - file: {path: &live /etc/letsencrypt/live/analytics.example.com, state: directory}
    - shell: {cmd: "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=analytics.example.com -keyout privkey.pem -out fullchain.pem", chdir: *live}
    - get_url: {url: "https://pkgs.tailscale.com/stable/debian/trixie.noarmor.gpg", dest: /etc/apt/trusted.gpg.d/tailscale.gpg, mode: "0644"}
    - apt_repository: {repo: "deb https://pkgs.tailscale.com/stable/debian trixie main"}
    - shell: apt-get -y install tailscale && tailscale up --authkey=only-for-tests
