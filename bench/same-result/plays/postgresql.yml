- hosts: all
  become: true
  vars:
    postgresql_databases:
      - name: shop
        owner: shop
    postgresql_users:
      - {name: shop, password: "a-password"}
    postgresql_global_config_options:
      - {option: unix_socket_directories, value: "/var/run/postgresql"}
      - {option: max_connections, value: 50}
      - {option: log_directory, value: log}
  roles:
    - geerlingguy.postgresql
