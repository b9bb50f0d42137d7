# Each tag was applied once, with --no-safe. "key" was undone, and in "user" useradd failed before it made the home.
- hosts: node0
  gather_facts: false
  tasks:
    - {name: a job, command: echo finished job, async: 60, poll: 0, tags: job}
    - {name: a store, shell: "touch /srv/store; echo 5f2a9c41d07be863", args: {creates: /srv/store}, register: store, tags: key}
    - {name: its only key, copy: {dest: /srv/key, content: "${store.stdout}"}, when: store.changed, tags: key}
    - {name: a notice, copy: {dest: /srv/notice, content: x, mode: "0644"}, notify: announce, tags: user}
    - {name: a user, user: {name: released, uid: 4711}, tags: user}
  handlers:
    - {name: announce, shell: echo once >>/srv/announced}
