# The services on Mesos; roles/mesos_service/defaults/main.yml documents their keys.

mesos_services:
  - name: jupyter
    image: ${jupyter_image}
    network: ${container_network}
    ip: ${jupyter_address}
    # What Mesos reserves. The limits are jupyter_cpus and jupyter_memory.
    cpus: 0.5
    mem: ${cluster_notebook_memory}
    hosts: ${jupyter_hosts}
