- name: move the host to the cluster's present defaults
  copy:
    dest: ${cluster_defaults_marker}
    content: |
      # Written by plumb. While this file exists, "plumb up" repairs what differs from the defaults of plumb 0.8.
    mode: '0644'

- name: note that the host is marked
  set_fact: {upgrade_is_marked: true}
