- block:
    - name: wait until ${item} has no problem
      command:
        argv: [python3, -I, '-', "${to_json(hostvars[item].update_status_settings)}"]
        stdin: ${file(role_path + "/../status/files/host_status.py")}
      register: status_found
      until: status_found.rc == 0 && !update_problems?has_content
      retries: ${(int(update_patience) / 5)?ceiling}
      delay: 5
      changed_when: false
      delegate_to: ${item}
  rescue:
    - name: stop the update
      fail:
        msg: >-
          The cluster has not recovered, so no other host is updated.
          On ${item}: ${status_found.stdout?has_content?then(update_problems?join("; "), status_found.stderr!"no answer")}.
          Run plumb up, and then this playbook again.
