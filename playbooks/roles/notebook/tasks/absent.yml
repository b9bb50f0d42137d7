# Removes what tasks/main.yml sets up, except the files. The packages stay: other programs may use them.
- name: stop notebook-sync
  service: {name: notebook-sync, state: stopped, enabled: false, must_exist: false}

# The record of which copy is the newest stays with the files.
- name: remove the files of notebook-sync
  file:
    path: ${item}
    state: absent
  loop: ["${notebook_unit_file}", "${dirname(notebook_config)}", "${notebook_program_dir}", "${cluster_notebook_command}", "${notebook_dir}/state/tls.key"]

- name: remove the user
  user: {name: "${notebook_user}", state: absent}

- name: remove the group
  group: {name: "${notebook_user}", state: absent}

- name: delete the notebook's files
  file:
    path: ${notebook_dir}
    state: absent
  when: bool(teardown_notebooks)

- name: check for the notebook's files
  stat:
    path: ${notebook_dir}
  register: notebook_kept

- name: show where the notebook's files stay
  debug:
    msg: >-
      The notebook's files stay in ${notebook_dir}, and a new cluster on these hosts uses them. To delete them, pass:
      -e teardown_notebooks=true
  when: "!bool(teardown_notebooks) && notebook_kept.stat.exists"
