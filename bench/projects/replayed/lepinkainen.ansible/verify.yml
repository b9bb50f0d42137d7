- hosts: all
  become: true
  tasks:
    - command: tailscale status
    - uri: {url: "http://{{ ansible_tailscale0.ipv4.address }}:9100/metrics"}
    - wait_for: {port: 8025, search_regex: "220", timeout: 20}
    - command: logrotate --debug /etc/logrotate.conf
