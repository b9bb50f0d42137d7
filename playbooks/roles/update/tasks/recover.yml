# This host first: the others can take a while to notice that it is missing.
- name: wait until the cluster works
  command:
    argv: [python3, -I, '-', "${to_json(hostvars[item].update_status_settings)}"]
    stdin: ${file(role_path + "/../status/files/host_status.py")}
  register: status_found
  until: status_found.rc == 0 && !update_problems?has_content
  retries: ${(int(update_patience) / 5)?ceiling}
  delay: 5
  changed_when: false
  delegate_to: ${item}
  loop: ${unique([inventory_hostname] + cluster_hosts)}
  when: "!ansible_check_mode"
