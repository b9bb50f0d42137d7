packages: [acl, bzip2, file, locales, postgresql, python3-psycopg2, xz-utils]
renewed: [/etc/postgresql/, /usr/share/postgresql/15/extension/dummy, /var/lib/postgresql/]
start: |
  for name in pt_BR es_ES; do locale -a | grep -qx $name || localedef -i $name -f ISO-8859-1 $name; done
  pg_dropcluster --stop 15 main
  pg_createcluster --locale C.UTF-8 -o fsync=off 15 main -- --no-sync
  printf 'local all postgres trust\nlocal all all md5\nhost all all 127.0.0.1/32 md5\nhost all all ::1/128 md5\n' >/etc/postgresql/15/main/pg_hba.conf
  systemctl start postgresql@15-main
  psql -U postgres -c "CREATE DATABASE sql_ascii ENCODING 'SQL_ASCII' TEMPLATE template0" -c "CREATE USER sql_ascii_user SUPERUSER PASSWORD 'sql_ascii_pass'"
  cd /usr/share/postgresql/15/extension
  printf "default_version = '4.0'\nrelocatable = true\n" >dummy.control
  for version in 0 1.0 2.0 3.0 3.0-1 3.0-foo 3.beta 3-1.0 3-1.0-1 3-1.foo v4 4.0; do
    echo "CREATE OR REPLACE FUNCTION dummy_display_ext_version() RETURNS text LANGUAGE SQL AS 'SELECT ''$version''::text';" >dummy--$version.sql
    [ $version = 0 ] || : >dummy--$previous--$version.sql
    previous=$version
  done
variables:
  ansible_distribution: Ubuntu # postgresql_ext tests versions only there
  postgis: postgresql # too large; the tasks with this extension fail
  locale_latin_suffix: ""
  locale_utf8_suffix: ""
  pg_group: root
  pg_user: postgres
  pg_ver: 15
  postgres_version_resp: {stdout: "15.0"}
  sql_ascii_db: sql_ascii
  sql_ascii_pass: sql_ascii_pass
  sql_ascii_user: sql_ascii_user
