# A unit rather than a restart policy: docker starts a container of a swarm's network only once at boot, even if the swarm
# has no leader yet.
- name: write the relay's unit
  template:
    src: jupyter-relay.service.ftl
    dest: ${swarm_relay_unit_file}
    mode: '0644'

- name: check the drop-ins of the unit
  unit_drop_ins: {name: jupyter-relay, accepted: "${cluster_accepted_drop_ins}"}

- name: run the relay
  service:
    name: jupyter-relay
    state: started
    enabled: true
    daemon_reload: true
    restart_when_newer:
      - ${swarm_relay_unit_file}
