- name: directory
  file:
    path: ${@PREFIX@_directory}
    state: directory
    mode: "0755"

- name: configuration
  template:
    src: app.conf.ftl
    dest: ${@PREFIX@_directory}/app.conf
    mode: "0644"
  notify: reload @ROLE@
