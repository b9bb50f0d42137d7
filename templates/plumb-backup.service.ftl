# Written by plumb from templates/plumb-backup.service.ftl; the next apply overwrites manual changes.
[Unit]
Description=Backs up the cluster in ${backup_dir}/generations
After=notebook-sync.service<#if stack == "mesos"> ${etcd_unit}.service</#if>

[Service]
Type=oneshot
<#list backup_environment as name, value>
Environment="${name}=${value}"
</#list>
StandardInput=file:${backup_schedule_password_path}
ExecStart=${backup_program} generation ${int(backup_generations)} ${inventory_hostname}<#if stack == "mesos"> ${etcd_unit} ${etcd_data_dir!"/var/lib/etcd/cluster"}</#if>
Nice=10
