- name: read the state of the host
  command:
    argv: [python3, -I, '-', "${to_json(status_settings)}"]
    stdin: ${file("host_status.py")}
  register: status_found
  changed_when: false
  check_mode: false
