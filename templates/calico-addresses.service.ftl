# Written by plumb from templates/calico-addresses.service.ftl; the next apply overwrites manual changes.
[Unit]
Description=Releases the fixed addresses of containers that ended with dockerd
After=docker.service
PartOf=docker.service
StartLimitIntervalSec=0

[Service]
Type=exec
RemainAfterExit=yes
<#list calico_addresses_environment as name, value>
Environment="${name}=${value}"
</#list>
ExecStart=${calico_addresses_program} release own ${calico_name} ${calico_fixed_addresses?join(" ")}
# After a boot, etcd may have no quorum yet.
Restart=on-failure
RestartSec=5s

[Install]
WantedBy=docker.service
