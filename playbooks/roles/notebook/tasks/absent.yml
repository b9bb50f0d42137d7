# Removes what tasks/main.yml sets up, except the files. python3 stays: other programs may use it.
- name: check for the unit
  stat:
    path: ${notebook_unit_file}
  register: notebook_unit

- when: notebook_unit.stat.exists
  block:
    - name: stop Syncthing
      service:
        name: notebook-sync
        state: stopped
        enabled: false

    - name: remove Syncthing
      apt:
        name: syncthing
        state: absent
        purge: true
        autoremove: ${teardown_autoremove}

- name: remove the files of Syncthing
  file:
    path: ${item}
    state: absent
  loop: ["${notebook_unit_file}", "${dirname(notebook_config)}", "${dirname(notebook_program)}", "${notebook_dir}/state"]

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
