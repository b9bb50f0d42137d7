- name: check the drop-ins of ${cluster_unit}
  unit_drop_ins:
    name: ${cluster_unit}
    host: ${inventory_hostname}
    accepted: ${cluster_accepted_drop_ins}
    refuse: ${cluster_refuse_drop_ins}
    variables: ${cluster_flag_variables[cluster_unit]}
    repair: ${cluster_repair_flags}
