# What a training run checks: a bit of everything that usual playbooks hold, most of it with nothing to do, as on most days.
- name: Training
  hosts: all
  vars:
    peers: "${groups.all?join(',')}"
  tasks:
    # Tasks with the tag in_sync are applied, so they must stay in the run's directory.
    - name: folder
      file: {path: "${folder}", state: directory, mode: "0700"}
      tags: in_sync
    - name: folder with an owner
      file: {path: /, state: directory, owner: root, mode: "0755"}
    - name: folder that is not there
      file:
        path: "${folder}/new"
        state: directory
        mode: "0755"
    - name: content as it is
      copy: {src: site.ftl, dest: "${folder}/site.ftl", mode: "0644"}
      tags: in_sync
    - name: line as it is
      lineinfile: {path: "${folder}/hosts.yml", line: "all:"}
      tags: in_sync
    - name: content
      copy:
        dest: "${folder}/changes.yml"
        content: "port=${port}\n<#if port gt 1>more</#if>\n"
        mode: "0644"
    - name: directory tree
      synchronize: {src: group_vars/, dest: "${folder}/group_vars", delete: true}
    - name: from a template
      template:
        src: site.ftl
        dest: "${folder}/ansible/site.yml"
        mode: "0644"
    - name: lines
      lineinfile:
        path: "${folder}/hosts.yml"
        line: "${item}"
      loop: ["all:", more]
    - name: package
      apt:
        name: [coreutils, no-such-package]
    - name: service
      service:
        name: ssh
        state: started
        enabled: true
      notify: again
    - name: service with something to do
      service:
        name: cron
        state: stopped
    - name: enabled only
      systemd: {name: ssh, enabled: true}
    - name: user
      user:
        name: root
    - name: group
      group:
        name: root
    - name: what a command says
      command: id -un
      register: who
      changed_when: false
      check_mode: false
    - name: only when
      debug:
        msg: "${who.stdout} on ${inventory_hostname}, ${ansible_hostname}"
      when: who.rc == 0 && port == 2379
    - name: a plain command
      command: "true"
      ignore_errors: true
    - name: a function
      command: {argv: [echo, "${cidr_host('192.0.2.0/24', 1)}"], creates: /}
    - name: known
      set_fact:
        seen: "${peers}"
    - name: rule
      iptables: {chain: INPUT, source: 192.0.2.1, jump: DROP}
    - name: rule that is not there
      iptables:
        chain: INPUT
        source: 192.0.2.2
        jump: DROP
    - name: look
      stat:
        path: /etc/passwd
  handlers:
    - name: again
      command: "true"
