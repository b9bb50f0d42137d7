# commit: d2743aa
# drift: rm /etc/cron.d/borgmatic
# random: home/saver/\.ssh/.*
- hosts: all
  become: true
  vars:
    borgbackup_install: {method: package}
    borgbackup_user: {name: saver, group: saver}
    # The configuration needs a newer borgmatic than Debian 12 has.
    borgbackup_config: {create: false, repositories: [/srv/backup]}
    borgbackup_timer: {hour: 3, minute: 10}
  roles:
    - borgbase.ansible-role-borgbackup
