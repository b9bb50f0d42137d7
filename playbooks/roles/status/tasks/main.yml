- import_tasks: read.yml

- name: report the state of the host
  debug:
    msg: ${status_found.stdout}
