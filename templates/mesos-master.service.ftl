# Written by plumb from templates/mesos-master.service.ftl; the next apply overwrites manual changes.
[Unit]
Description=Mesos master
Wants=network-online.target
After=network-online.target zookeeper.service
# A master exits when it loses its ZooKeeper session: restart it without a limit.
StartLimitIntervalSec=0

[Service]
Type=exec
${cluster_note_digests} ${mesos_master_unit_file} ${mesos_master_settings_file}<#list ["accepted.json", "login"] as name> ${mesos_master_secrets_dir}/${name}</#list>
# All flags are in this file: a flag on the command line would override it.
EnvironmentFile=${mesos_master_settings_file}
<#if bool(mesos_authentication)>
# The login that the running process accepts: plumb needs it to restart one at a time after the secret has changed.
RuntimeDirectory=mesos-master
RuntimeDirectoryMode=0700
ExecStartPre=/usr/bin/install --mode=0600 ${mesos_master_secrets_dir}/login /run/mesos-master/login
</#if>
ExecStart=${mesos_master_program}
Restart=always
RestartSec=2s
LimitNOFILE=16384

[Install]
WantedBy=multi-user.target
