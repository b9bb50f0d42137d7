# This host first: the others can take a while to notice that it is missing.
- name: wait until the cluster works
  include_tasks: wait.yml
  loop: ${unique([inventory_hostname] + cluster_hosts)}
  when: "!ansible_check_mode"
