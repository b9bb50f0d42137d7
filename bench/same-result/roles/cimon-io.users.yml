- hosts: all
  become: true
  vars:
    ansible_user: deploy
    users_groups: [{name: ops, sudo: "ALL=(ALL) NOPASSWD:ALL"}]
    users_accounts: [{name: alice, groups: [ops], key: "{{ lookup('file', 'ssh/alice.pub') }}"}]
  roles:
    - cimon-io.users
