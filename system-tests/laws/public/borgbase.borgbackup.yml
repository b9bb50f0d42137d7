# commit: d2743aa
# drift: echo >>/etc/borgmatic/config.yaml
# plumb: --ansible-plugins
# random: root/\.ssh/id_ed25519(\.pub)?
- hosts: all
  become: true
  vars:
    borgbackup_install: {method: package}
    borgbackup_config: {repositories: [{path: /srv/borg}], source_directories: [/etc]}
    borgbackup_timer: {hour: 3, minute: 10}
  roles:
    - borgbase.ansible-role-borgbackup
