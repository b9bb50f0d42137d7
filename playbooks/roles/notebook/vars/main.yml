notebook_user: plumb-notebooks
notebook_program_dir: /usr/local/lib/plumb-notebooks
notebook_program_parts: [notebook_files, service, replica, store, capture, mirror, history, incoming, peers, container, trees]
notebook_config: /etc/plumb-notebooks/config.json
notebook_secret_file: /etc/plumb-notebooks/secret
notebook_unit_file: /etc/systemd/system/notebook-sync.service
# The files that the unit reads at its start.
notebook_unit_inputs: >-
  ${[notebook_unit_file, notebook_config, notebook_secret_file] + notebook_program_parts?map(part -> notebook_program_dir + "/" + part + ".py")}
notebook_subdirectories: [files, history, incoming, gate, state]
notebook_public_address: ${hostvars[inventory_hostname].ansible_host!inventory_hostname}
# Another host that has curl; one of this run if there is any.
notebook_asker: ${(difference(ansible_play_hosts + (groups.proxy![]), [inventory_hostname]) + [inventory_hostname])?first}
