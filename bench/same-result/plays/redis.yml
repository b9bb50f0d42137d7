- hosts: all
  become: true
  vars:
    redis_maxmemory: 64mb
    redis_save: ["600 1"]
    redis_disabled_commands: [FLUSHALL, DEBUG]
    redis_requirepass: "a$password"
  roles:
    - geerlingguy.redis
