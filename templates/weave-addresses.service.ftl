# Written by plumb from templates/weave-addresses.service.ftl; the next apply overwrites manual changes.
[Unit]
Description=Restores the host's address in Weave, and releases the addresses of containers that ended with dockerd
After=docker.service
PartOf=docker.service
StartLimitIntervalSec=0

[Service]
Type=exec
RemainAfterExit=yes
ExecStart=:${weave_addresses_program} boot<#list weave_addresses_options as word> "${word?j_string?replace("%", "%%")}"</#list>
# After a boot, the other routers may still be down.
Restart=on-failure
RestartSec=5s

[Install]
WantedBy=docker.service
