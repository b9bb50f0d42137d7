- hosts: all
  become: true
  vars:
    ansible_user: deploy
    user_list: [{name: alice, comment: Alice, groups: [adm, users], expires: 2000000000}, {name: app, system: true, createhome: false}]
  roles:
    - GROG.user
