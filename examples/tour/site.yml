# A web server with one page on each host. ./tour makes the hosts and their inventory, and applies this.
- name: Web servers
  hosts: web
  gather_facts: false
  vars:
    greeting: Welcome
  tasks:
    - name: directory
      file:
        path: ${home}/www
        state: directory
        mode: "0755"

    - name: page
      template:
        src: index.html.ftl
        dest: ${home}/www/index.html
        mode: "0644"

    - name: server
      web_server:
        program: ${jwebserver}
        directory: ${home}/www
        port: ${http_port}
        pid_file: ${home}/server.pid

    - name: answers
      wait_for:
        port: ${http_port}
        timeout: 60
      when: "!ansible_check_mode"
