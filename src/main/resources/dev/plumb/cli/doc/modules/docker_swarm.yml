notes:
  - No swarm is founded while a host has the data of one. `force` and `recover_from` do not work with autolock, and change nothing then.
returns:
  node_id, swarm_id, role: The node, its swarm, and manager or worker.
  swarm_facts: "On a manager, what docker reports of the swarm. `JoinTokens` has `Manager` and `Worker`, which reports mask."
  actions: The changes on this host; in Ansible content, Ansible's sentence.
differences:
  - "`force` with `state: present` is refused if the swarm has several managers: it would split it. `recover_from` restores a quorum."
  - "`docker_host` cannot begin with `ssh://`."
unsupported:
  node_id, state=remove: One task manages all members, by their hosts.
  tls_hostname: The program docker verifies the name in `docker_host`.
  use_ssh_client: Run the task on the manager instead.
  autolock_managers: A lost key locks the swarm for good. Use `docker swarm update`.
