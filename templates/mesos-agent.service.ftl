# Written by plumb from templates/mesos-agent.service.ftl; the next apply overwrites manual changes.
[Unit]
Description=Mesos agent
Wants=network-online.target
After=network-online.target docker.service zookeeper.service
StartLimitIntervalSec=0

[Service]
Type=exec
${cluster_note_digests} ${mesos_agent_unit_file} ${mesos_agent_settings_file}<#list ["accepted.json", "login", "own.json"] as name> ${mesos_agent_secrets_dir}/${name}</#list>
# All flags are in this file: a flag on the command line would override it.
EnvironmentFile=${mesos_agent_settings_file}
<#if bool(mesos_authentication)>
# The login that the running process accepts: plumb needs it to restart one at a time after the secret has changed.
RuntimeDirectory=mesos-agent
RuntimeDirectoryMode=0700
ExecStartPre=/usr/bin/install --mode=0600 ${mesos_agent_secrets_dir}/login /run/mesos-agent/login
</#if>
ExecStart=${mesos_agent_program}
<#if bool(mesos_from_package)>
# The executors must outlive a restart of the agent, as with ClusterD's own unit.
KillMode=process
Delegate=true
<#if (mesos_hybrid_cgroups.stat.exists)!false>
# ClusterD exits if it sees cgroup v2 beside v1.
InaccessiblePaths=/sys/fs/cgroup/unified
</#if>
</#if>
Restart=always
RestartSec=2s
LimitNOFILE=16384

[Install]
WantedBy=multi-user.target
