- hosts: all
  become: true
  vars:
    journald_config: {Compress: true, SystemMaxUse: 200M, RateLimitBurst: 1000}
  roles:
    - igor-nikiforov.journald
