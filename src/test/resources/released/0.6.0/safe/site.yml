# safe.tar is the state of a host after a safe apply of this playbook, which was killed in its last task.
- hosts: all
  gather_facts: false
  vars: {base: /tmp/plumb-released-safe}
  tasks:
    - {name: settings, copy: {dest: "${base}/settings", content: new}}
    - {name: a store, shell: "touch ${base}/store; echo 5f2a9c41d07be863", args: {creates: "${base}/store"}, register: store}
    - {name: its only key, copy: {dest: "${base}/only", content: "${store.stdout}"}, when: store.changed}
    - {name: a token, command: echo 7c1d0e52b94af386, register: token, when: store.changed}
    - {name: its file, copy: {dest: "${base}/key", content: "${token.stdout}"}, when: store.changed}
    - {name: a backup, copy: {src: "${base}/data", dest: "${base}/backup", remote_src: true}}
    - {name: the end, shell: "touch ${base}/reached; test ! -e ${base}/hangs || sleep 5", changed_when: false}
