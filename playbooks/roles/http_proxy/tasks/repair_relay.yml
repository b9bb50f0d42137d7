- name: restart a relay that hangs
  answering_daemon:
    name: jupyter-relay
    request: [curl, -q, --noproxy, '*', "http://127.0.0.1:${swarm_relay_port}/api"]
  when: stack == "swarm" && swarm_relay_port??
