- name: verify that containers can start
  docker_runtime: {host: "${inventory_hostname}"}

- name: verify docker's packet filter rules
  docker_packet_filter: {config_file: "${docker_daemon_file}"}
  throttle: 1
