# What a training run applies, twice. The host is the control machine, so each path is in the run's directory, and no machine has the unit.
- name: Training
  hosts: all
  gather_facts: false
  vars:
    own: "${folder}/${inventory_hostname}"
  tasks:
    - file: {path: "${own}/${item}", state: directory, mode: "0755"}
      loop: [a, b]
    - copy: {dest: "${own}/${item}/text", content: "${item}\n", mode: "0644"}
      loop: [a, b]
    - lineinfile: {path: "${own}/a/lines", line: "${item}", create: true}
      loop: [a, b]
    - copy: {dest: "${own}/release", content: "${release}\n", mode: "0644"}
      notify: restart
    - copy: {src: "${playbook_dir}/ansible/", dest: "${own}/tree/"}
    - command: "true"
  handlers:
    - name: restart
      service: {name: plumb-training, state: restarted}
