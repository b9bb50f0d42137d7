# Calico keeps the address of a container whose host crashed or was lost. Until it is released, no other host can start the container.
- name: release fixed addresses that a crash of this host left behind
  shell:
    cmd: |
      ip=${item} whose=mine node=${calico_name}
      ${calico_address_functions}
      gone && release
    onlyif: |
      ip=${item} whose=mine node=${calico_name}
      ${calico_address_functions}
      gone
  environment: ${calico_environment}
  loop: ${calico_fixed_addresses}

- name: release fixed addresses of hosts that are lost
  shell:
    cmd: |
      ip=${item} whose=others node=${calico_name}
      ${calico_address_functions}
      gone && release
    onlyif: |
      ip=${item} whose=others node=${calico_name}
      ${calico_address_functions}
      gone
  environment: ${calico_environment}
  loop: ${calico_fixed_addresses}
  run_once: true
