# Ends the schedule. The backups and their password stay.
- name: check for the timer of the backups
  stat: {path: "${backup_timer_file}", get_checksum: false}
  register: backup_timer

- when: backup_timer.stat.exists
  block:
    - name: stop the timer of the backups
      service: {name: plumb-backup.timer, state: stopped, enabled: false}

    - name: remove the units of the backups
      file: {path: "${item}", state: absent}
      loop: ["${backup_unit_file}", "${backup_timer_file}"]

    # With it, the timer of a later cluster would catch up at once, before there is anything to back up.
    - name: remove the time of the timer's last run
      file: {path: /var/lib/systemd/timers/stamp-plumb-backup.timer, state: absent}
