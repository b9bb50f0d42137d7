# commit: 6bea27d
# drift: chage -M 5 alice
- hosts: all
  become: true
  vars:
    users_groups: [{name: team, gid: 3000}]
    users:
      - {name: alice, uid: 3001, group: team, password_validity_days: 90, sudo_options: "ALL=(ALL) ALL"}
      - {name: bob, state: absent}
  roles:
    - robertdebock.ansible-role-users
