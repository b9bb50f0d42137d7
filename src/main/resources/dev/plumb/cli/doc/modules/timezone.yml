notes:
  - In Ansible content, a host with systemd gets only the link /etc/localtime, as from timedatectl. Otherwise /etc/timezone is written too.
examples: |
  - name: set the time zone
    timezone:
      name: Europe/Berlin
