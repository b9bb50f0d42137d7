- hosts: node0
  tasks:
    - tags: prepare
      apt: {name: [mariadb-server, postgresql], install_recommends: false, update_cache: true, cache_valid_time: 3600}
    - tags: prepare
      shell: |
        set -ex
        mysql -e "CREATE OR REPLACE USER wide@localhost IDENTIFIED BY 'old'; GRANT ALL ON shop.* TO wide@localhost WITH GRANT OPTION"
        mysql -e "CREATE OR REPLACE USER admin@localhost IDENTIFIED BY 'secret'; GRANT ALL ON *.* TO admin@localhost"
        printf '[client]\npassword=other\n' >~/.my.cnf
        printf 'CREATE TABLE own (a int);\nUSE mysql;\nCREATE TABLE foreign_table (a int);\n' >/srv/dump.sql
        runuser -u postgres -- psql -c 'CREATE ROLE wide' -c 'ALTER DEFAULT PRIVILEGES IN SCHEMA public GRANT ALL ON TABLES TO wide'
    - tags: prepare
      mysql_db: {name: staging, state: import, target: /srv/dump.sql}
    - tags: create
      block:
        - mysql_db: {name: shop, login_user: admin, login_password: secret}
        - mysql_user: {name: wide, password: '', priv: 'shop.*:SELECT'}
        - {postgresql_privs: {db: postgres, roles: wide, type: default_privs, objs: TABLES, privs: SELECT}, become: true, become_user: postgres}
        - mysql_db: {name: café}
        - mysql_user: {name: josé, password: pässword, priv: 'café.*:SELECT'}
        - {postgresql_db: {name: café}, become: true, become_user: postgres}
        - {postgresql_user: {name: josé}, become: true, become_user: postgres}
    - tags: created
      shell: |
        set -ex
        mysql -uwide -pold shop -e 'SHOW GRANTS' | grep 'GRANT SELECT ON'
        mysql -Ne "SELECT group_concat(table_name) FROM information_schema.tables WHERE table_name IN ('own', 'foreign_table')" | grep -x own
        runuser -u postgres -- psql -Atc '\ddp' | grep '|public|table|wide=r/'
        mysql --default-character-set=utf8mb4 -ujosé -ppässword café -Ne 'SELECT hex(database())' | grep -x 636166C3A9
        runuser -u postgres -- psql -Atc "SELECT length(datname) FROM pg_database WHERE datname LIKE 'caf%'" | grep -x 4
    - tags: remove
      block:
        - mysql_db: {name: café, state: absent}
        - mysql_user: {name: josé, state: absent}
        - {postgresql_db: {name: café, state: absent}, become: true, become_user: postgres}
        - {postgresql_user: {name: josé, state: absent}, become: true, become_user: postgres}
        - mysql_db: {name: shop, state: absent}
        - mysql_user: {name: wide, state: absent}
        - {postgresql_privs: {db: postgres, roles: wide, type: default_privs, objs: ALL_DEFAULT, privs: ALL, state: absent}, become: true, become_user: postgres}
    - tags: clean
      shell: |
        mysql -e 'DROP DATABASE staging; DROP USER admin@localhost'
        runuser -u postgres -- psql -c 'DROP OWNED BY wide; DROP ROLE wide'
        rm ~/.my.cnf /srv/dump.sql
