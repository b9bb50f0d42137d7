# Modules that read a host or control the run. They change nothing, in a check and in each apply.
- hosts: node0
  tasks:
    - wait_for_connection:
    - ping:
    - package_facts:
    - service_facts:
    - {raw: hostname, register: raw, changed_when: false, check_mode: false}
    - set_fact: {name_of_host: "${raw.stdout?trim}"}
    - set_stats: {data: {hosts: 1}}
    - include_vars: unchanged/vars/main.yml
    - include_tasks: unchanged/tasks/main.yml
    - include_role: {name: ./unchanged}
    - validate_argument_spec: {argument_spec: {name_of_host: {type: str, required: true}}}
    - group_by: {key: "os_${ansible_os_family}"}
    - add_host: {name: node1, groups: added}
    - pause: {seconds: 1}
    - meta: reset_connection
    - {block: [fail: {msg: expected}], rescue: [debug: {msg: rescued}]}
    - assert:
        that:
          - groups.os_Debian[0] == 'node0' && groups.added[0] == 'node1'
          - ansible_facts.packages['openssh-server']??
          - ansible_facts.services['ssh.service'].state == 'running'
