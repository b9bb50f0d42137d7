# Each host that has all parts makes its own backups, so a host that is full or lost stops none of the others.
- import_tasks: absent.yml
  when: "!bool(backup_is_scheduled)"

- when: bool(backup_is_scheduled)
  block:
    - name: check the schedule
      command:
        argv: [systemd-analyze, calendar, --, "${backup_schedule}"]
      register: backup_calendar
      changed_when: false
      failed_when: false
      check_mode: false

    - name: require a schedule that works
      assert:
        that: backup_calendar.rc == 0 && int(backup_generations) > 0
        fail_msg: >-
          backup_schedule must be a calendar event of systemd, such as daily or "Sun 03:00", and backup_generations at least 1. They are
          "${backup_schedule}" and ${backup_generations}. To turn the backups off, set backup_schedule: ''

    - import_tasks: install.yml

    - name: install the program that saves etcd
      copy: {src: ../../etcd/files/etcd-archive, dest: "${backup_dir}/etcd-archive", mode: '0700'}
      when: stack == "mesos"

    - name: create the directory of the backups' password
      file: {path: "${dirname(backup_schedule_password_path)}", state: directory, owner: root, group: root, mode: '0700'}

    - name: store the password of the backups
      cluster_secret: {path: "${backup_schedule_password_path}", value: "${backup_schedule_password}", hosts: "${backup_hosts}"}

    - name: write the unit of the backups
      template: {src: plumb-backup.service.ftl, dest: "${backup_unit_file}", mode: '0644'}

    - name: write the timer of the backups
      template: {src: plumb-backup.timer.ftl, dest: "${backup_timer_file}", mode: '0644'}

    # Only a warning: no other daemon depends on the backups.
    - name: check the drop-ins of the backups
      unit_drop_ins: {name: plumb-backup, host: "${inventory_hostname}", accepted: "${cluster_accepted_drop_ins}"}

    # As the second item of a loop, it would cost a round trip.
    - name: check the drop-ins of the backups' timer
      unit_drop_ins: {name: plumb-backup.timer, host: "${inventory_hostname}", accepted: "${cluster_accepted_drop_ins}"}

    - name: run the timer of the backups
      service:
        name: plumb-backup.timer
        state: started
        enabled: true
        daemon_reload: true
        restart_when_newer: ["${backup_timer_file}"]
