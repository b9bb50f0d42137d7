a_text: a,b
b_text: ''
c_text: " Käse\n\n  $x \"a\" <b> "
d_text: /etc/a.d/b.conf
a_num: 3
b_num: 0
c_num: 1
a_bool: true
b_bool: false
a_list: [a, b, a]
b_list: []
c_list: [2, 1, [3, [4]]]
d_list: [x y, Z, '']
a_map: {b: 1, a: {b: x}}
b_map: {}
users:
  - {name: bob, uid: 2, admin: false, groups: [a], home: {path: /home/bob}}
  - {name: ann, uid: 1, admin: true, groups: [a, b], shell: /bin/sh, home: {path: /home/ann}}
by_name:
  ann: {uid: 1, home: {path: /home/ann}}
  bob: {uid: 2, home: {path: /home/bob}}
result: {changed: true, failed: false, rc: 0, stdout_lines: [a]}
ansible_managed: Ansible managed
inventory_dir: /srv/inventory
