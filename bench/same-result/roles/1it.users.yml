- hosts: all
  become: true
  vars:
    users_group_list: [{name: ops}]
    users:
      - {username: alice, name: Alice A, uid: 2001, state: present, groups: [ops], target_hosts: [all], authorized: ["{{ lookup('file', 'ssh/alice.pub') }}"]}
      - {username: games, state: absent, target_hosts: [cluster]}
  roles:
    - 1it.users
