- hosts: all
  become: true
  vars:
    mysql_root_password: "one-two'three"
    mysql_bind_address: 127.0.0.1
    mysql_slow_query_log_enabled: true
    mysql_databases:
      - {name: shop, encoding: utf8mb4, collation: utf8mb4_general_ci}
      - {name: blog}
  roles:
    - geerlingguy.mysql
