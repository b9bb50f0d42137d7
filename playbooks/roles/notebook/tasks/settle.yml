# Before a host leaves or reboots.
- name: wait until the copies have all saved files
  command:
    argv: ${[cluster_notebook_command, "--seconds=" + notebook_patience, "settle"] + ansible_play_hosts}
  changed_when: false
  when: "!ansible_check_mode"
