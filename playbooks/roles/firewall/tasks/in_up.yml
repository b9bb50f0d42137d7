# The marker lets a later run take the last rule back. Without it, the chain may be that of a user's own task.
- when: firewall_is_declared || ((stack_running.stdout_lines)![])?seq_contains("filters marked")
  block:
    # First, because a check runs no query behind a pending change.
    - import_tasks: look.yml

    - name: install iptables
      apt: {name: iptables, update_cache: true, install_recommends: false}

    - name: mark the rules as those of the inventory
      copy:
        dest: ${cluster_filter_marker}
        content: |
          # While this file exists, "plumb up" removes the rules of plumb-INPUT that the inventory does not declare.
        mode: '0644'
      when: firewall_is_declared

    - import_tasks: rules.yml

    - name: remove the mark of the rules
      file: {path: "${cluster_filter_marker}", state: absent}
      when: "!firewall_is_declared"
