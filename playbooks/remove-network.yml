# Removes the container network with the cluster's containers on it, so that "plumb up" can create it with another range.
#
#     plumb apply playbooks/remove-network.yml -e remove_network=yes
#     plumb up
#
# The notebook is down in between. Its saved files stay. Containers of your own on that network refuse the removal.

- import_playbook: alone.yml

- name: confirm the removal of the network
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  any_errors_fatal: true
  roles: [cluster]
  tasks:
    - name: require -e remove_network=yes and all hosts
      assert:
        that:
          - (remove_network!"no")?string == "yes"
          - "!difference(cluster_hosts, ansible_play_hosts)?has_content"
        fail_msg: This ends the notebook's kernels and all services. Run without --limit, and to confirm, pass -e remove_network=yes

    - name: find other containers on the network
      command:
        argv: [docker, ps, --format, "{{.Names}}", --filter, 'network=${(stack == "swarm")?then(swarm_network!"plumb", container_network)}']
      register: network_users
      changed_when: false
      check_mode: false
      when: group_names?seq_contains("docker")

    - name: require that the network can be replaced
      assert:
        that: "!obstacle?has_content"
        fail_msg: ${obstacle} Nothing was changed.
      vars:
        others: ${(network_users.stdout_lines![])?filter(name -> !name?matches("(mesos-|jupyter[.-]|ssh-).*"))}
        obstacle: |-
          <#compress>
          <#if others?has_content>These containers use the network: ${others?join(", ")}. Remove them, or their services, first.
          <#elseif stack == "mesos" && !cidr_contains(container_cidr, jupyter_address)>jupyter_address is outside of container_cidr. Change both together.
          <#elseif !bool(notebook_keep_files) && !bool(remove_notebook_container!false)>
          notebook_keep_files is false, so files outside the notebook's volumes end with its container. To accept that, pass -e remove_notebook_container=true.
          </#if>
          </#compress>

    - name: stop the scheduler, which would launch the services again
      service: {name: mesos-scheduler, state: stopped}
      when: stack == "mesos" && group_names?seq_contains("mesos_framework")

- name: remove the container network
  hosts: docker
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: {name: notebook, tasks_from: rescue}
      vars: {notebook_is_replaced: true}
      when: bool(notebook_keep_files)
    - import_role: {name: swarm, tasks_from: network_absent}
      when: stack == "swarm"
    - import_role: {name: mesos_agent, tasks_from: network_absent}
      when: stack == "mesos"
    - import_role: {name: weave, tasks_from: router_absent}
      vars: {docker_look: {stdout: answers}}
      when: stack == "mesos" && network_provider == "weave" && !ansible_check_mode
