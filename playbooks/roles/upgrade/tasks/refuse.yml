# Stops before any change if the inventory has a retired value, or if a default that the host has not had yet would undo its owner's work.
- name: find what was set by hand under other defaults
  command:
    argv: >-
      ${["sh", "-s", cluster_defaults_marker, calicoctl, docker_daemon_file, http_proxy_env_file!"/etc/http-proxy/token.env",
      "" + http_proxy_api_port, file(role_path + "/../cluster/modules/unit_drop_ins.sh")]
      + cluster_flag_variables?keys?map(unit -> unit + "=" + cluster_flag_variables[unit])}
    stdin: ${file("set-by-hand")}
  register: upgrade_found
  changed_when: false
  check_mode: false

- name: note the edits that the inventory needs
  set_fact:
    upgrade_refusals: ${template("edits.ftl")?split("\n")?filter(line -> line?has_content)}

- name: require these edits
  preflight:
    refusals: ${upgrade_refusals![]}
  when: ansible_play_hosts?filter(host -> hostvars[host].upgrade_refusals?has_content)?has_content
