packages: [bzip2, file, mariadb-server, python3-pymysql, xz-utils, zstd]
# A primary on port 3307 and two replicas, each new for every target.
start: |
  systemctl stop 'peer-mariadb-*'
  [ -e /etc/mysql/key.pem ] || openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=peer -keyout /etc/mysql/key.pem -out /etc/mysql/cert.pem 2>/dev/null
  chown mysql /etc/mysql/key.pem
  for port in 3307 3308 3309; do
    data=/run/mariadb-$port
    rm -rf $data
    cp -a /var/lib/mysql $data
    systemd-run -q --collect --unit peer-mariadb-$port -p Type=notify -p User=mysql mariadbd --no-defaults --datadir=$data --socket=$data/socket --port=$port \
      --server-id=$port --log-bin=primary-bin --skip-name-resolve --character-set-server=utf8mb4 --ssl-cert=/etc/mysql/cert.pem --ssl-key=/etc/mysql/key.pem
    mysql -S $data/socket -e "SET sql_log_bin = 0; CREATE USER root@'%' IDENTIFIED BY 'msandbox'; GRANT ALL ON *.* TO root@'%' WITH GRANT OPTION;
      GRANT PROXY ON ''@'%' TO root@'%' WITH GRANT OPTION; ALTER USER root@localhost IDENTIFIED BY 'msandbox'"
  done
variables:
  ansible_distribution: Ubuntu # resource limits are tested only there
  ansible_distribution_major_version: "22"
  connector_name: pymysql
  connector_version: "1.0.2"
  db_engine: mariadb
  db_version: "10.11.0"
  gateway_addr: "{{ hostvars.testhost.ansible_host }}"
  mysql_command: "{{ mysql_command_wo_port }} -P3307"
  mysql_command_wo_port: "mysql -h{{ gateway_addr }} -uroot -pmsandbox --protocol=tcp"
