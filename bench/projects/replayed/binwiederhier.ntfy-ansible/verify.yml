- hosts: all
  vars: {get: "curl -fksS --connect-to ::127.0.0.1: https://dev.ntfy.sh"}
  tasks:
    - name: A message reaches a subscriber
      shell: "{{ get }}/verify -d hello && sleep 3 && {{ get }}/verify/json?poll=1 | grep hello"
    - uri: {url: "http://127.0.0.1:9090/metrics"}
    - uri: {url: "http://127.0.0.1:9100/metrics"}
    - command: fail2ban-client status nginx-429
