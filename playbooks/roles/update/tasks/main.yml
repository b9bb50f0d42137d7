- name: find the notebook
  command:
    argv: [docker, ps, --quiet, '--filter=${(stack == "swarm")?then("label=com.docker.swarm.service.name=jupyter", "volume=" + cluster_notebook_home)}']
  register: update_notebook
  changed_when: false
  check_mode: false
  when: group_names?seq_contains("docker")

# The scheduler on Mesos avoids the host on which a service has just ended.
- when: update_notebook.stdout?has_content && difference(update_notebook_hosts, [inventory_hostname])?has_content
  block:
    - import_role: {name: swarm, tasks_from: availability}
      vars: {swarm_node_accepts: pause}
      when: stack == "swarm"

    - name: move the notebook to another host
      command:
        argv: ${["docker", "stop"] + update_notebook.stdout_lines}
      changed_when: true

    - import_tasks: recover.yml
  always:
    - import_role: {name: swarm, tasks_from: availability}
      vars:
        swarm_node_accepts: ${(swarm_availability == "keep")?then("active", swarm_availability)}
      when: stack == "swarm"

- name: upgrade the packages
  apt:
    upgrade: ${update_upgrade}
    update_cache: true

- name: reboot the host
  reboot:
    reboot_timeout: ${update_patience}

- import_tasks: recover.yml

- import_role: {name: notebook, tasks_from: settle}
  when: group_names?seq_contains("docker") && bool(notebook_keep_files)
