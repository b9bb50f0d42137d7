examples: |
  - name: run a program once
    command:
      cmd: /opt/app/bin/migrate --all
      creates: /var/lib/app/migrated

  - name: read a value, which changes nothing
    command:
      cmd: uname -r
    register: kernel
    changed_when: false
