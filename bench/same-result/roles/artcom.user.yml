- hosts: all
  become: true
  vars:
    user_name: alice
    user_authorized_keys: {laptop: "{{ lookup('file', 'ssh/alice.pub') }}"}
  roles:
    - artcom.user
