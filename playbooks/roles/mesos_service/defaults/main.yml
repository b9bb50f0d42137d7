# Defaults for the framework that keeps services running on Mesos. Override them in the inventory or with -e.

# The services to run, one container each. A changed service is relaunched, a removed one is killed.
#
#     - name: jupyter
#       image: plumb/jupyter             # required on every host that may run it
#       network: calico                  # or bridge, host, none
#       ip: 192.0.2.100                  # a fixed address
#       cpus: 0.5
#       mem: 512
#       command: ''                      # a shell command; the image's own when empty
#       env: {NAME: value}
#       volumes: ["/etc/a:/run/a:ro"]    # files or directories of the host, as for docker run --volume
#       parameters: {label: "a=b"}       # more options of docker run
#       hosts: [node1]                   # agents that may run it, by hostname; all by default
#       attributes: {rack: "2"}          # attributes that the agent must have
#       health: {command: "test -e /run/ready", interval: 15, timeout: 15, failures: 4, grace_period: 180}
#                                        # runs in the container, which is replaced after so many failures in a row
#
# The service with jupyter_image and jupyter_address also gets the notebook's token, files, ssh key and health check.
mesos_services:
  - {name: jupyter, image: "${jupyter_image}", network: "${container_network}", ip: "${jupyter_address}", cpus: 0.5, mem: "${cluster_notebook_memory}", hosts: "${jupyter_hosts}"}

mesos_framework_name: plumb
mesos_framework_user: root
# How long masters wait for a disconnected scheduler before they kill its tasks, in seconds: a week.
mesos_framework_failover_timeout: 604800
# The delay before a service that ended is relaunched, in seconds: it limits the load of a service that always fails.
mesos_relaunch_delay: 5

mesos_framework_masters: >-
  ${groups.mesos_master?sort?map(host -> cluster_addresses[host] + ":" + mesos_master_port)}

mesos_scheduler_packages: [python3]
mesos_scheduler_program: /usr/local/lib/mesos-scheduler/scheduler.py
mesos_scheduler_config: /etc/mesos-scheduler/services.json
mesos_scheduler_state: /var/lib/mesos-scheduler/state.json
mesos_scheduler_unit_file: /etc/systemd/system/mesos-scheduler.service

# How long to wait until all services run, in seconds.
mesos_services_patience: 120
