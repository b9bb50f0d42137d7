# Takes a host out of the cluster, with all its roles. Its programs are stopped and disabled; its files stay.
#
#     plumb apply playbooks/remove-host.yml -e remove_host=node1
#
# Afterwards, delete the host from the inventory and run the command that this playbook prints.

- import_playbook: alone.yml

- name: check the removal
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  any_errors_fatal: true
  roles: [cluster]
  tasks:
    - name: require one host, and all the others
      assert:
        that:
          - cluster_hosts?seq_contains(remove_host!"") && difference(groups.docker, [remove_host])?has_content
          - "!difference(cluster_hosts, ansible_play_hosts)?has_content"
        fail_msg: Name a host of the inventory that is not the only one with docker, as in -e remove_host=node1, and run without --limit.

    - name: require a quorum that tolerates a failure
      assert:
        that: bool(cluster_allow_even) || groups[item]?size % 2 == 0
        fail_msg: >-
          The group ${item} would have ${groups[item]?size - 1} hosts, which tolerate no more failures than one host fewer. To accept that, set
          cluster_allow_even: true in the inventory.
      loop: ${intersect(["etcd", "zookeeper", "mesos_master"], group_names)}
      when: stack == "mesos" && inventory_hostname == remove_host

- import_playbook: notebook-files.yml

- name: end the containers of the host
  hosts: docker
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - import_role: {name: notebook, tasks_from: settle}
      when: bool(notebook_keep_files)

    - when: stack == "swarm"
      block:
        - name: remove its ssh container
          docker_swarm_service:
            name: ${cluster_ssh_containers?filter(ssh -> ssh.host == remove_host)?first.name}
            state: absent
          when: bool(ssh_containers)
        - import_role: {name: swarm, tasks_from: nodes}
          vars:
            swarm_state: ${(inventory_hostname == remove_host)?then("absent", "present")}

    - when: stack == "mesos" && inventory_hostname == remove_host
      block:
        - name: stop the agent
          service: {name: mesos-agent, state: stopped, enabled: false}
          when: group_names?seq_contains("mesos_agent")
        - import_role: {name: docker, tasks_from: no_containers}
        - import_role: {name: calico, tasks_from: node_absent}
          when: network_provider == "calico"
        - import_role: {name: weave, tasks_from: router_absent}
          when: network_provider == "weave"

    - import_role: {name: notebook, tasks_from: settle}
      when: bool(notebook_keep_files)

- name: remove its member of etcd
  hosts: ${groups.etcd![]}
  gather_facts: false
  any_errors_fatal: true
  tasks:
    - name: note that the member leaves
      set_fact: {etcd_state: absent}
      when: inventory_hostname == remove_host
    - import_role: {name: etcd, tasks_from: members}
      when: stack == "mesos"

- name: stop its programs
  hosts: ~(etcd|docker|zookeeper|mesos_master|mesos_agent|mesos_framework|proxy)$
  gather_facts: false
  roles: [cluster]
  tasks:
    - when: inventory_hostname == remove_host
      block:
        - import_role: {name: backup, tasks_from: absent}

        - name: stop the units
          service: {name: "${item}", state: stopped, enabled: false, must_exist: false}
          loop: >-
            ${["http-proxy", "jupyter-relay", "mesos-scheduler", "mesos-master", "zookeeper", "calico-addresses", "notebook-sync"]
            + group_names?seq_contains("docker")?then(["docker.socket", "docker"], [])}

        - name: show the next steps
          debug:
            msg: |-
              <#assign zookeeper = stack == "mesos" && group_names?seq_contains("zookeeper")>
              Delete ${remove_host} from the inventory.
              <#if stack == "mesos" && group_names?seq_contains("mesos_framework")>
              Put another host into the group mesos_framework.
              </#if>
              <#if zookeeper>
              <#list groups.zookeeper?sort as host>
              <#if host != remove_host && !hostvars[host].zookeeper_id??>
              Set "zookeeper_id: ${host?counter}" for ${host}.
              </#if>
              </#list>
              </#if>
              Then run: plumb up<#if zookeeper> -e zookeeper_allow_membership_change=true</#if>
