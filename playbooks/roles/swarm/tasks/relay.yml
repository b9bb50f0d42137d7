# A unit rather than a restart policy: docker starts a container of a swarm's network only once at boot, even if the swarm
# has no leader yet.
- name: write the relay's unit
  template:
    src: jupyter-relay.service.ftl
    dest: ${swarm_relay_unit_file}
    mode: '0644'

- import_tasks: ../../cluster/tasks/drop_ins.yml
  vars: {cluster_unit: jupyter-relay}

- name: run the relay
  service:
    name: jupyter-relay
    state: started
    enabled: true
    daemon_reload: true
    restart_when_newer:
      - ${swarm_relay_unit_file}
