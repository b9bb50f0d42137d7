# Faults for the two oracles of previews. planted.toml has the command.
- hosts: all
  become: true
  tasks:
    - name: an unknown task, which must not excuse the later changes
      command: touch /etc/made-by-a-command
    - name: a line that only Ansible writes
      copy:
        dest: /etc/planted-line
        content: "colours {{ lookup('env', 'ANSIBLE_NOCOLOR') }}\n"
    - name: wake the watcher
      copy:
        dest: /etc/planted-alarm
        content: "now\n"
    - name: wait for it, in sync with the plan
      command: sh -c 'while [ -e /etc/planted-alarm ] && [ ! -e /run/planted ]; do sleep 1; done'
      changed_when: false
      check_mode: false
