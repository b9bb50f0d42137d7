# What files/host_status.py needs from the inventory.
status_settings:
  stack: ${stack}
  groups: ${group_names}
  address: ${cluster_addresses[inventory_hostname]}
  etcd_unit: ${etcd_unit}
  etcd_tls: ${bool(etcd_tls)}
  etcd_port: ${int(etcd_client_port)}
  etcd_members: ${bool(etcd_refuse_other_members)?then((groups.etcd![])?map(member -> (hostvars[member].etcd_name)!member), [])}
  network: ${network_provider}
  zookeeper_port: ${int(zookeeper_client_port)}
  mesos_master: ${mesos_master_address!cluster_addresses[inventory_hostname]}:${mesos_master_port}
  mesos_agent: ${mesos_agent_address!cluster_addresses[inventory_hostname]}:${mesos_agent_port}
  scheduler: ${mesos_scheduler_program!"/usr/local/lib/mesos-scheduler/scheduler.py"}
  scheduler_config: ${mesos_scheduler_config!"/etc/mesos-scheduler/services.json"}
  notebook_image: ${jupyter_image}
  notebook_dir: ${notebook_dir}
  keeps_files: ${bool(notebook_keep_files)}
  proxy_host: ${ipwrap(ansible_host!inventory_hostname)}
  proxy_port: ${int(http_proxy_port)}
  proxy_is_public: ${bool(http_proxy_public)}
  proxy_pem: ${bool(http_proxy_tls)?then(cluster_proxy_pem, "")}
  backup_schedule: ${bool(notebook_keep_files)?then(backup_schedule, "")}
  backup_max_age_hours: ${int(backup_max_age_hours)}
  backup_dir: ${backup_dir!"/var/backups/plumb-cluster"}/generations
  backup_moved_away: ${bool(backup_moved_away)}
  host: ${inventory_hostname}
  notebook_path: ${cluster_notebook_path}
  stand_ins: ${cluster_stand_ins}
  network_is_exclusive: ${bool(network_provider_exclusive)}
  # One host asks for all.
  calicoctl: >-
    ${(stack == "mesos" && network_provider == "calico" && bool(calico_mesh)
    && inventory_hostname == (intersect(ansible_play_hosts, groups.docker![])?first)!"")?then(
    ["env"] + calico_environment?keys?map(name -> name + "=" + calico_environment[name]) + [calicoctl], [])}
  unpaused: ${difference(cluster_service_names, cluster_paused_services)}
  agent_work_dir: ${mesos_agent_work_dir!"/var/lib/mesos/agent"}
  stops: ${ansible_play_hosts?map(host -> (hostvars[host].status_stops.stdout_lines)![])}
  # The probes of a check, so that both agree.
  scripts:
    backup: ${file(role_path + "/../backup/modules/first_backup.sh")}
    paused: ${file(role_path + "/../cluster/modules/paused_services.sh")}
