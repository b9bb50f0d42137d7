returns:
  add_host.host_name, add_host.groups, add_host.host_vars: What the task added.
differences:
  - The task is a change only in an apply of Ansible content.
