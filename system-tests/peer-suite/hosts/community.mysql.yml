packages: [bzip2, file, mariadb-server, python3-pymysql, xz-utils, zstd]
renewed: [/var/lib/mysql/]
start: |
  if [ -e /etc/mysql/key.pem ]; then
    mysql -pmsandbox -Nr <<'SQL' | mysql -pmsandbox
  SELECT CONCAT('DROP DATABASE `', schema_name, '`;') FROM information_schema.schemata WHERE schema_name NOT RLIKE '^(mysql|sys|.*_schema)$';
  SELECT CONCAT('DROP USER ', QUOTE(user), '@', QUOTE(host), ';') FROM mysql.user WHERE user NOT IN ('root', 'mysql', 'mariadb.sys') AND is_role = 'N';
  SQL
    exit
  fi
  openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=peer -keyout /etc/mysql/key.pem -out /etc/mysql/cert.pem 2>/dev/null
  chown mysql /etc/mysql/key.pem
  printf '[mysqld]\nport=3307\nbind-address=*\nssl_cert=/etc/mysql/cert.pem\nssl_key=/etc/mysql/key.pem\n' >/etc/mysql/mariadb.conf.d/90-peer.cnf
  systemctl start mariadb
  mysql -e "CREATE USER root@'%' IDENTIFIED BY 'msandbox'; GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION; ALTER USER root@localhost IDENTIFIED BY 'msandbox'"
variables:
  connector_name: pymysql
  connector_version: "1.0.2"
  db_engine: mariadb
  db_version: "10.11.0"
  gateway_addr: "{{ hostvars.testhost.ansible_host }}"
  mysql_command: "{{ mysql_command_wo_port }} -P3307"
  mysql_command_wo_port: "mysql -h{{ gateway_addr }} -uroot -pmsandbox --protocol=tcp"
