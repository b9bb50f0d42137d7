- hosts: all
  become: true
  vars:
    memcached_memory_limit: 32
    postfix_inet_protocols: ipv4
  roles:
    - geerlingguy.memcached
    - geerlingguy.postfix
