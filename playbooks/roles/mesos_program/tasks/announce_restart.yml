- import_tasks: ../../cluster/tasks/announce_restart.yml
  vars:
    restarted: ${basename(mesos_program)}
    causes:
      - ${(mesos_unit_written.changed)!false}
      - ${(mesos_downloaded.changed)!false}
      - ${(mesos_archive_downloaded.changed)!false}
      - ${(mesos_upgraded.changed)!false}
      - ${(mesos_installed.changed)!false}
      - ${(mesos_accepted_written.changed)!false}
      - ${(mesos_login_written.changed)!false}
      - ${(mesos_own_written.changed)!false}
