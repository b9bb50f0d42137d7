# Refuses, before any change, the edits of the inventory that need a procedure.
- name: find what the host runs
  command:
    argv: [sh, -s, '${mesos_master_settings_file!"/etc/mesos/master.env"}', "${cluster_filter_marker}"]
    stdin: ${file("running-parts")}
  register: stack_running
  changed_when: false
  check_mode: false

- name: note the edits that need a procedure
  set_fact:
    stack_refusals: ${template("refusals.ftl")?split("\n\n")?map(text -> text?trim)?filter(text -> text?has_content)}

- name: refuse edits that need a procedure
  preflight:
    refusals: ${stack_refusals![]}
  when: ansible_play_hosts?filter(host -> hostvars[host].stack_refusals?has_content)?has_content
