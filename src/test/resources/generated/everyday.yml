- hosts: node0
  gather_facts: false
  tasks:
    - tags: programs
      block:
        - apt:
            name: [mariadb-server, postgresql, apache2, locales, libcap2-bin, acl, make, zip, bzip2, xz-utils, openssl, git]
            install_recommends: false
            update_cache: true
            cache_valid_time: 3600
        - apt: {upgrade: dist, update_cache: true, cache_valid_time: 3600}
        - file: {path: /srv/everyday/data/sub, state: directory}
        - copy: {content: "a\n", dest: /srv/everyday/data/file}
        - command: {cmd: tar -cf /srv/everyday/a.tar -C /srv/everyday/data file, creates: /srv/everyday/a.tar}

    - file: {path: /srv/everyday/files/unpacked, state: directory, mode: '0755'}
    - copy: {content: "a=1\n", dest: /srv/everyday/files/settings, force: false, mode: '0640'}
    - lineinfile: {path: /srv/everyday/files/settings, regexp: '^a=', line: a=2, backup: true}
    - blockinfile: {path: /srv/everyday/files/settings, block: b=1, marker: '# {mark}'}
    - file: {path: /srv/everyday/files/link, src: settings, state: link}
    - file: {path: /srv/everyday/files/none, state: absent}
    - get_url: {url: 'file:///etc/hostname', dest: /srv/everyday/files/download, mode: '0644'}
    - ini_file: {path: /srv/everyday/files/new.ini, section: s, option: o, value: v, mode: '0644'}
    - stat: {path: /srv/everyday/files/none}
    - find: {paths: /srv/everyday/data}
    - slurp: {src: /etc/hostname}
    - group: {name: everyday}
    - user: {name: everyday, group: everyday, shell: /bin/sh}
    - cron: {name: everyday, job: 'true', special_time: daily}
    - service: {name: cron, state: started, enabled: true}
    - sysctl: {name: net.ipv4.ip_default_ttl, value: '63'}

    - mysql_db: {name: app, login_unix_socket: /run/mysqld/mysqld.sock}
    - mysql_user: {name: app, password: secret, priv: 'app.*:ALL,GRANT/mysql.user:SELECT (User, Host)'}
    - mysql_user: {name: reader, host: '%', password: "it's", priv: {app.*: 'SELECT,SHOW VIEW'}}
    - mysql_user: {name: hashed, password: '*2470C0C06DEE42FD1618BB99005ADCA2EC9D1E19', encrypted: true}
    - mysql_user: {name: nobody, state: absent}

    - become: true
      become_user: postgres
      block:
        - postgresql_db: {name: app}
        - postgresql_ext: {name: pgcrypto, db: app}
        - postgresql_user: {name: "${item}", password: secret}
          loop: [app, reader]
        - command: psql -qc 'CREATE TABLE IF NOT EXISTS t (a int); CREATE SCHEMA IF NOT EXISTS s' app
          changed_when: false
        - postgresql_privs: {db: app, roles: app, type: database, privs: ALL, grant_option: true}
        - postgresql_privs: {db: app, roles: reader, objs: t, privs: 'SELECT,UPDATE (a)'}
        - postgresql_privs: {db: app, roles: reader, objs: ALL_IN_SCHEMA, privs: SELECT}
        - postgresql_privs: {db: app, roles: 'app,reader', type: schema, objs: s, privs: USAGE}
        - postgresql_privs: {db: app, roles: reader, type: default_privs, objs: TABLES, privs: SELECT}
        - postgresql_privs: {db: app, roles: reader, type: group, objs: app}
        - postgresql_privs: {db: app, roles: PUBLIC, type: database, privs: CONNECT, state: absent}

    - apache2_module: {name: rewrite}
    - apache2_module: {name: autoindex, state: absent, force: true}
    - locale_gen: {name: [de_DE.UTF-8, en_US.UTF-8]}
    - acl: {path: /srv/everyday/data, entity: daemon, etype: user, permissions: rwX, state: present, recursive: true}
    - acl: {path: /srv/everyday/data, entry: 'group:adm:rx', default: true, state: present}
    - acl: {path: /srv/everyday/data, entity: games, etype: user, state: absent}
    - copy: {src: /usr/bin/true, dest: /srv/everyday/true, remote_src: true, mode: preserve}
    - capabilities: {path: /srv/everyday/true, capability: cap_net_raw+ep}
    - capabilities: {path: /srv/everyday/true, capability: cap_net_admin=eip}

    - pam_limits: {domain: '*', limit_type: soft, limit_item: nofile, value: 4096, comment: everyday}
    - pam_limits: {domain: '@adm', limit_type: '-', limit_item: nproc, value: unlimited, dest: /etc/security/limits.d/adm.conf}
    - pamd: {name: su, type: session, control: required, module_path: pam_env.so, state: args_present, module_arguments: 'readenv=1 debug'}

    - htpasswd: {path: /srv/everyday/users, name: "${item}", password: "p ${item}", crypt_scheme: sha512_crypt, mode: '0640', group: www-data}
      loop: [a, b]
    - openssh_keypair: {path: /srv/everyday/id, type: ed25519, owner: daemon}
    - openssl_privatekey: {path: /srv/everyday/key, size: 2048, passphrase: secret, group: www-data, mode: '0640'}
    - archive: {path: /srv/everyday/data, dest: "/srv/everyday/data.${item}", format: "${item}"}
      loop: [gz, xz, zip]
    - unarchive: {src: /srv/everyday/a.tar, dest: /srv/everyday/files/unpacked, remote_src: true}
    - git_config: {name: user.email, value: everyday@example.com, scope: global}
    - copy: {content: "all: x\nx:\n\techo x >x\n", dest: /srv/everyday/Makefile}
    - make: {chdir: /srv/everyday, target: x}
    - deb822_repository: {name: everyday, uris: 'https://example.com/debian', suites: stable, components: main, enabled: false}

    - fetch: {src: /etc/hostname, dest: fetched}
