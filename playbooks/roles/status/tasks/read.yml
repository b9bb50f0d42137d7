- import_role: {name: calico, tasks_from: defaults}

# The host that counts the crashes of services needs those of all hosts.
- name: read when containers were stopped on purpose
  command:
    argv: [sh, -s]
    stdin: ${file("ordered-stops")}
  register: status_stops
  changed_when: false
  check_mode: false

- name: read the state of the host
  command:
    argv: [python3, -I, '-', "${to_json(status_settings)}"]
    stdin: ${file("host_status.py")}
  register: status_found
  changed_when: false
  check_mode: false
