- hosts: all
  vars: {get: "curl -fksSL --post301 --retry 5 --retry-all-errors --connect-to ::127.0.0.1: http://analytics.example.com"}
  tasks:
    - command: "{{ get }}/script.js"
    - shell: "h=$({{ get }}/api/send -H Origin:https://example.com --json {} -i) && ! echo \"$h\" | cut -s -d: -f1 | sort -f | uniq -di | grep -i control"
    - {shell: "! ss -Hltnp | grep docker-proxy | grep -v ' 127.0.0.1:'", become: true}
    - wait_for: {port: 10000, timeout: 10}
