notes:
  - >-
    Stopped services are started first. Running ones restart one at a time, and each must serve before the next follows.
  - >-
    A unit without an `[Install]` section is started but not enabled, as with `service`. It starts at boot only if another unit needs it.
  - >-
    If the service fails with new files, plumb [restores the former ones](../reference/cluster-reference.md#a-setting-that-stops-a-daemon): its unit, its drop-ins, and the files of `restart_when_newer` below `/etc`.
examples: |
  - name: restart cron on one host after another when its options have changed
    rolling_service:
      name: cron
      restart_when_newer: [/etc/default/cron]
