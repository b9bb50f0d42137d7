# Written by plumb from templates/plumb-backup.timer.ftl; the next apply overwrites manual changes.
[Timer]
OnCalendar=${backup_schedule}
Persistent=true

[Install]
WantedBy=timers.target
