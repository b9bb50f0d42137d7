# First, because a check runs no query behind a pending change.
- import_tasks: look.yml

# The marker lets a later run take the last rule back. Without it, the chain may be that of a user's own task.
- when: cluster_declares.firewall
  block:
    - name: install iptables
      apt: {name: iptables, update_cache: true, install_recommends: false}
    - name: mark the rules as those of the inventory
      copy:
        dest: ${cluster_filter_marker}
        content: |
          # While this file exists, "plumb up" removes the rules of plumb-INPUT that the inventory does not declare.
        mode: '0644'

- import_tasks: rules.yml
  vars: {firewall_precedes_cluster: true}

- name: remove the mark of the rules
  file: {path: "${cluster_filter_marker}", state: absent}
  when: "!cluster_declares.firewall"
