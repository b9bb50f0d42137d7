# After a change of notebook_dir. No host moves its files unless all can.
- name: check that the notebook's files can move
  command:
    argv: [sh, -s, obstacle, "${notebook_config}", "${notebook_dir}", '${difference(groups.docker, ansible_play_hosts)?join(", ")}']
    stdin: ${file("modules/notebook_move.sh")}
  register: notebook_obstacle
  changed_when: false
  check_mode: false

- name: refuse a directory that cannot take the files
  preflight:
    refusals: ['${(notebook_obstacle.stdout)!""}']
  when: ansible_play_hosts?filter(host -> hostvars[host].notebook_obstacle.stdout?has_content)?has_content

- name: move the notebook's files
  notebook_move: {config: "${notebook_config}", dir: "${notebook_dir}"}
  timeout: 86400
  register: notebook_moved

- name: note that the files would move
  set_fact: {notebook_moves: true}
  when: notebook_moved.changed
