# commit: d68f494
# drift: chown root /var/lib/redis/6380
- hosts: all
  become: true
  vars:
    redis_install_from_source: false
    redis_install_dir: /usr
    redis_version: 7.0.15
    redis_bind: 127.0.0.1
    redis_port: 6380
  roles:
    - DavidWittman.ansible-redis
