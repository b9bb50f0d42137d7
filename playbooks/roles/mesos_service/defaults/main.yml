# The service with jupyter_image and jupyter_address also gets the notebook's token, files, ssh key and health check.
mesos_services:
  - {name: jupyter, image: "${jupyter_image}", network: "${container_network}", ip: "${jupyter_address}", cpus: 0.5, mem: "${cluster_notebook_memory}", hosts: "${jupyter_hosts}"}
mesos_framework_name: plumb
mesos_framework_user: root
# A week.
mesos_framework_failover_timeout: 604800
mesos_relaunch_delay: 5
mesos_framework_masters: >-
  ${groups.mesos_master?sort?map(host -> cluster_addresses[host] + ":" + mesos_master_port)}
mesos_scheduler_packages: [python3]
mesos_scheduler_program: /usr/local/lib/mesos-scheduler/scheduler.py
mesos_scheduler_config: /etc/mesos-scheduler/services.json
mesos_scheduler_state: /var/lib/mesos-scheduler/state.json
mesos_scheduler_unit_file: /etc/systemd/system/mesos-scheduler.service
mesos_services_patience: 120
