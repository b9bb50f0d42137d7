- hosts: node0
  gather_facts: false
  tasks:
    - apt: {name: [mariadb-server, postgresql], install_recommends: false, update_cache: true}
    - service: {name: "${item}", state: started}
      loop: [mariadb, postgresql]

- name: MariaDB
  hosts: node0
  gather_facts: false
  tasks:
    - name: enable a unit by its alias
      service: {name: mysql, enabled: "${item}"}
      loop: [false, true]
    - name: a comma separates databases
      mysql_db: {name: "shop1,shop2", encoding: "", login_port: ""}
      register: made
    - assert: {that: ["made.db_list?size == 2"]}
    - command: mysql shop2 -e "create table if not exists t (A int, b int); create procedure if not exists Tidy() select 1"
    - name: dump into a directory that everybody can write to
      mysql_db: {name: [shop1, shop2], state: dump, target: /tmp/shops.sql.gz, single_transaction: true, dump_extra_args: --routines}
    - mysql_db: {name: [shop1, shop2], state: absent}
    - mysql_db: {name: all, state: import, target: /tmp/shops.sql.gz}
    - command: mysql shop2 -e "select * from t"
    - name: the server shows privileges and hosts in its own spelling
      mysql_user: {name: casey, host: Web1.Test, password: casey-secret, priv: "${item}"}
      loop:
        - "*.*:REPLICATION CLIENT,replication  replica,REPLICA MONITOR"
        - "*.*:BINLOG MONITOR"
        - "shop2.t:SELECT(b,a),UPDATE(b)"
        - "procedure shop2.Tidy:EXECUTE"
        - "shop1.*:SELECT,INSERT,UPDATE,DELETE,CREATE,DROP,REFERENCES,INDEX,ALTER,CREATE TEMPORARY TABLES,LOCK TABLES,EXECUTE,CREATE VIEW,SHOW VIEW,CREATE ROUTINE,ALTER ROUTINE,EVENT,TRIGGER,DELETE HISTORY"
        - "shop1.*:SELECT,INSERT"
    - mysql_user: {name: casey, host: web1.test, priv: "shop1.*:INSERT", subtract_privs: true, sql_log_bin: false}
    - mysql_user: {name: casey, resource_limits: {MAX_USER_CONNECTIONS: 3}, locked: true, password_expire: "${item}", password_expire_interval: 4}
      loop: [never, interval, default, now]
    - mysql_user: {name: casey, host_all: true, plugin: mysql_native_password, plugin_auth_string: other-secret, locked: false}
    - command: mysql -ucasey -pother-secret -e ""
    - mysql_user: {name: casey, plugin: unix_socket}
    - mysql_user: {name: casey, priv: "*.*:REQUIRESSL/shop1.*:SELECT"}
    - shell: mysql -Ne "show create user casey@localhost" | grep "REQUIRE SSL"
    - mysql_user: {name: casey, host_all: true, state: absent}
    - shell: test -z "$(mysql -Ne "select host from mysql.user where user = 'casey'")"
    - name: change the password of the login user, twice
      mysql_user: {name: root, password: root-secret, login_unix_socket: /run/mysqld/mysqld.sock}
      loop: [1, 2]
      register: root
    - assert: {that: ["root.results[0].changed", "!root.results[1].changed"]}
    - copy: {dest: /root/admin.cnf, content: "[client]\nuser=root\npassword=root-secret\n", mode: "0600"}
    - mysql_db: {name: [shop1, shop2], state: absent, config_file: ~/admin.cnf, check_implicit_admin: true}
    - command: mysql -proot-secret -e "alter user root@localhost identified via unix_socket"
    - mysql_db: {name: shop1, state: absent, login_user: nobody, login_password: wrong, check_implicit_admin: true}
    - mysql_replication: {mode: changeprimary, primary_host: 127.0.0.1, primary_port: 1, primary_user: r, primary_password: replica-secret, primary_use_gtid: replica_pos}
    - mysql_replication: {mode: startreplica}
    - mysql_replication: {}
      register: replica
    - assert: {that: ["replica.Is_Replica", "replica.Master_Port == 1", "replica.Slave_SQL_Running == 'Yes'"]}
    - mysql_replication: {mode: "${item}"}
      loop: [stopreplica, resetreplicaall, getprimary]
    - file: {path: "${item}", state: absent}
      loop: [/tmp/shops.sql.gz, /root/admin.cnf]

- name: PostgreSQL
  hosts: node0
  gather_facts: false
  become: true
  become_user: postgres
  tasks:
    - postgresql_user:
        name: casey
        password: casey-secret
        login_host: ""
        role_attr_flags: ""
        comment: it's me
        expires: "${item}"
        configuration: {timezone: UTC, search_path: '"$user", public'}
        quote_configuration_values: false
        reset_unspecified_configuration: true
      loop: [Jan 31 2099, infinity]
      register: made
    - assert: {that: ["!made.results[0].queries?join(' ')?contains('casey-secret')"]}
    - name: change the password of the login user
      postgresql_user: {name: casey, password: other-secret, login_user: casey, login_password: casey-secret, login_host: 127.0.0.1, ssl_mode: prefer}
    - postgresql_db: {name: shop, owner: casey, encoding: UNICODE, template: template0, lc_collate: C.UTF-8, comment: The shop, tablespace: pg_default}
    - postgresql_user: {name: reader, db: shop, priv: "ALL/pg_stat_database:SELECT", state: "${item}"}
      loop: [present, absent]
    - postgresql_schema: {db: shop, name: Sales, owner: "${item}", comment: Orders, connect_params: {connect_timeout: 5}}
      loop: [postgres, casey]
    - postgresql_ext: {db: shop, name: pgcrypto, comment: Digests}
    - postgresql_privs: {db: shop, type: parameter, objs: work_mem, privs: SET, roles: casey, state: "${item}"}
      loop: [present, absent]
    - postgresql_user: {name: casey, state: absent, fail_on_user: false}
      register: kept
      failed_when: kept.changed
    - postgresql_db: {name: shop, state: dump, target: "/tmp/shop.${item}"}
      loop: [sql.gz, pgc]
    - postgresql_db: {name: shop, state: rename, target: old}
    - postgresql_db: {name: "${item}"}
      loop: [sql.gz, pgc]
    - postgresql_db: {name: "${item}", state: restore, target: "/tmp/shop.${item}"}
      loop: [sql.gz, pgc]
    - postgresql_schema: {db: "${item}", name: Sales, state: absent}
      loop: [sql.gz, pgc]
      register: restored
      failed_when: "!restored.changed"
    - postgresql_db: {name: "${item}", state: absent, force: true}
      loop: [old, sql.gz, pgc]
    - postgresql_user: {name: casey, state: absent}
