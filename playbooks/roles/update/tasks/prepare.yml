- name: require all hosts
  assert:
    that: "update_hosts?is_sequence && !difference(cluster_hosts + update_hosts, ansible_play_hosts)?has_content"
    fail_msg: >-
      A reboot is safe only while all other hosts work. Run without --limit. To update some hosts, pass a list of their names:
      -e '{update_hosts: [${cluster_hosts?first}]}'

- name: require a working cluster
  assert:
    that: "!update_problems?has_content"
    fail_msg: 'Nothing was updated: ${update_problems?join("; ")}. Run plumb up first.'

- name: require a notebook that keeps its files
  assert:
    that: bool(notebook_keep_files) || bool(update_may_lose_files)
    fail_msg: >-
      Without notebook_keep_files, the files outside the notebook's own volumes end with its container. To accept that, pass:
      -e update_may_lose_files=true

- name: choose the order of the hosts
  set_fact:
    update_turn: ${update_hosts?seq_contains(inventory_hostname)?then((from_json(status_found.stdout).runs_notebook!false)?then("last", "first"), "never")}
    update_status_settings: ${status_settings}
