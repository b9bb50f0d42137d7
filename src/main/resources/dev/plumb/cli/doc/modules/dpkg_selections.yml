returns:
  before, after: The selection before and after the task.
differences:
  - A package that dpkg does not know is an error; Ansible reports a change in every run.
examples: |
  - name: keep the installed version
    dpkg_selections:
      name: nginx
      selection: hold
