- hosts: all
  vars: {get: "curl -fksSL --post301 --retry 5 --retry-all-errors --connect-to ::127.0.0.1: http://analytics.example.com"}
  tasks:
    - command: "{{ get }}/script.js"
    - command: "{{ get }}/api/send -H Origin:https://example.com --json {}"
    - wait_for: {port: 10000, timeout: 10}
