# Written by plumb from templates/notebook-sync.service.ftl; the next apply overwrites manual changes.
[Unit]
Description=Keeps the notebook's files on all hosts
Wants=network-online.target
After=network-online.target
# At a shutdown it stops after the notebook, and waits until the other hosts have the last changes.
Before=docker.service
RequiresMountsFor=${notebook_dir}
StartLimitIntervalSec=0

[Service]
Type=exec
${cluster_note_digests} ${notebook_unit_inputs?join(" ")}
User=${notebook_user}
ExecStartPre=+/usr/bin/install -d -m 750 -o ${notebook_user} -g ${notebook_user} ${notebook_subdirectories?map(name -> notebook_dir + "/" + name)?join(" ")}
ExecStart=${cluster_notebook_command} serve
KillMode=mixed
TimeoutStopSec=60s
Restart=always
RestartSec=2s
NoNewPrivileges=yes
ProtectSystem=strict
ReadWritePaths=${notebook_dir}
# Also without cluster_firewall.
IPAddressDeny=any
IPAddressAllow=${groups.docker?sort?map(host -> cluster_addresses[host])?join(" ")}

[Install]
WantedBy=multi-user.target
