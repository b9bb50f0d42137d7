# examples/motd.yml
- name: Greeting
  hosts: all
  gather_facts: false
  vars:
    greeting: Welcome
    admins: [ann, bob]
  tasks:
    - name: message of the day
      template:
        src: motd.ftl
        dest: ${env('HOME')}/motd
        mode: "0644"
