# owners.tar is the state of a host after "apply -e workers=2", "apply -e workers=3", and "apply -e workers=4",
# which failed before its handler. Each had the inventory shop.ini.
- hosts: all
  gather_facts: false
  vars: {base: "/tmp/plumb-released-owners/${app}"}
  tasks:
    - {name: settings, copy: {dest: "${base}.conf", content: "${workers}", mode: "0644"}, notify: restart}
    - {name: migrate, command: "test ! -e ${base}.down", changed_when: false}
  handlers:
    - {name: restart, shell: "echo ${workers} $(cat ${base}.conf) >>${base}.starts"}
