app_port: 2379
app_directory: "{{ folder }}/ansible"
app_users:
  - {name: root, groups: [root]}
app_options: {workers: 2, enabled: true, ratio: 0.5}
