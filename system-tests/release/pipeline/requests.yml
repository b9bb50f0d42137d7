# Pull requests for examples/server, written by a model. The good ones are merged in this order.
# Each broken one starts from the example, and has the kind of error that its source reports.
# It must fail the check, or the check must name the file of its "not_validated", which no program can validate.
good:
  - title: add a person
    edits:
      - file: group_vars/all.yml
        replace: "people:\n"
        with: "people:\n  - name: eve\n    groups: [developers]\n    key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGqD/4fAsAFMI93WL7jkKQeXthKGDxBTYXSLIzKAwMzB eve@laptop\n"
  - title: replace a key
    edits:
      - file: group_vars/all.yml
        replace: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIN0Uz/KK1QDCTDMfBxIG0iG46IWTzaUx8D8YCMxs+orm ann@laptop"
        with: "ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAl7wcVrdM0AXFLVvJwBoV9Kjh8P4ga0kBOP2JYyqL19 ann@desktop"
  - title: add a team with a member
    edits:
      - file: group_vars/all.yml
        replace: "teams: ["
        with: "teams: [auditors, "
      - file: group_vars/all.yml
        replace: "groups: [operators]"
        with: "groups: [operators, auditors]"
  - title: let developers read the log
    edits:
      - file: roles/people/tasks/main.yml
        replace: "restart shop\n"
        with: "restart shop\n      - /usr/bin/journalctl -u shop\n"
  - title: let operators reboot
    edits:
      - file: roles/people/files/operators
        append: |
          %operators ALL=(root) NOPASSWD: /usr/sbin/reboot
  - title: end idle SSH sessions
    edits:
      - file: roles/base/files/sshd.conf
        append: |
          ClientAliveInterval 300
          ClientAliveCountMax 2
  - title: add htop
    edits:
      - file: group_vars/all.yml
        replace: "packages: ["
        with: "packages: [htop, "
  - title: move the application to another port
    edits:
      - file: group_vars/all.yml
        replace: "8000"
        with: "8001"
  - title: release 1.1
    edits:
      - file: group_vars/all.yml
        replace: "\"1.0\""
        with: "\"1.1\""
  - title: add a site with its certificate
    edits:
      - file: group_vars/all.yml
        replace: "sites: ["
        with: "sites: [admin.example.com, "
  - title: limit requests, over two files
    edits:
      - file: roles/web/templates/shared.conf.ftl
        append: |
          limit_req_zone $binary_remote_addr zone=clients:1m rate=20r/s;
      - file: roles/web/templates/site.conf.ftl
        replace: "location / {"
        with: "location / {\n        limit_req zone=clients burst=40;"
  - title: include a snippet that a later task writes
    edits:
      - file: roles/web/templates/site.conf.ftl
        replace: "listen 443 ssl;"
        with: "listen 443 ssl;\n    include snippets/headers.conf;"
      - file: roles/web/tasks/main.yml
        append: |
          - name: headers
            copy:
              dest: /etc/nginx/snippets/headers.conf
              mode: "0644"
              content: |
                add_header X-Frame-Options DENY;
            notify: reload nginx
  - title: add a worker with its account, program and unit
    edits:
      - file: roles/app/tasks/main.yml
        append: |
          - name: account of the worker
            user: {name: worker, system: true, create_home: false}
          - name: program of the worker
            copy:
              dest: /usr/local/bin/worker
              mode: "0755"
              content: |
                #!/bin/sh
                exec sleep infinity
          - name: unit of the worker
            copy:
              dest: /etc/systemd/system/worker.service
              mode: "0644"
              content: |
                [Service]
                User=worker
                ExecStart=/usr/local/bin/worker
                [Install]
                WantedBy=multi-user.target
          - name: worker running
            service: {name: worker, state: started, enabled: true, daemon_reload: true}
  - title: dump the database with a timer
    edits:
      - file: roles/database/tasks/main.yml
        append: |
          - name: dump
            copy:
              dest: /etc/systemd/system/dump.service
              mode: "0644"
              content: |
                [Service]
                Type=oneshot
                User=postgres
                ExecStart=/usr/bin/pg_dump -f /var/lib/postgresql/shop.sql shop
          - name: timer of the dump
            copy:
              dest: /etc/systemd/system/dump.timer
              mode: "0644"
              content: |
                [Timer]
                OnCalendar=daily
                [Install]
                WantedBy=timers.target
          - name: timer running
            service: {name: dump.timer, state: started, enabled: true}
  - title: raise a limit in a drop-in
    edits:
      - file: roles/app/tasks/main.yml
        append: |
          - name: directory for overrides
            file: {path: /etc/systemd/system/shop.service.d, state: directory, mode: "0755"}
          - name: override
            copy:
              dest: /etc/systemd/system/shop.service.d/override.conf
              mode: "0644"
              content: |
                [Service]
                LimitNOFILE=8192
            notify: restart shop
  - title: tune PostgreSQL
    edits:
      - file: roles/database/files/shop.conf
        append: |
          work_mem = 8MB
          log_min_duration_statement = 500ms
  - title: add a database
    edits:
      - file: group_vars/all.yml
        replace: "databases: ["
        with: "databases: [reports, "
  - title: admit another network to PostgreSQL
    edits:
      - file: roles/database/tasks/main.yml
        replace: "192.0.2.0/24"
        with: "198.51.100.0/24"
  - title: add Redis
    unknown_for_package: [memory of Redis, Redis running, restart Redis]
    edits:
      - file: roles/app/tasks/main.yml
        append: |
          - name: Redis
            apt: {name: redis-server, update_cache: true}
          - name: memory of Redis
            lineinfile: {path: /etc/redis/redis.conf, regexp: "^maxmemory ", line: maxmemory 64mb}
            notify: restart Redis
          - name: Redis running
            service: {name: redis-server, state: started, enabled: true}
      - file: roles/app/handlers/main.yml
        append: |
          - name: restart Redis
            service: {name: redis-server, state: restarted}
  - title: remove a person
    edits:
      - file: group_vars/all.yml
        replace: "  - name: bob\n    groups: [developers]\n    key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIDZQuPeGe5yUisSPwzhoaX1mAulbzMmb5jGrzsApAGKb bob@laptop\n"
        with: ""
      - file: roles/people/tasks/main.yml
        append: |
          - name: former accounts
            user: {name: bob, state: absent}

broken:
  - title: a second default server, in another file
    source: https://cybexhosting.net/nginx-deuplicate-default-server
    edits:
      - file: roles/web/templates/site.conf.ftl
        replace: "listen 443 ssl;"
        with: "listen 443 ssl;\n    listen 80 default_server;"
  - title: a directive of a newer nginx
    source: https://github.com/PatchMon/PatchMon/issues/429
    edits:
      - file: roles/web/templates/site.conf.ftl
        replace: "listen 443 ssl;"
        with: "listen 443 ssl;\n    http2 on;"
  - title: a certificate that does not exist
    source: https://github.com/eustasy/Bubbly/issues/9
    edits:
      - file: roles/web/templates/site.conf.ftl
        replace: "/etc/ssl/${item}.crt"
        with: "/etc/letsencrypt/live/${item}/fullchain.pem"
  - title: the same location twice
    source: https://adhdecode-articles-2.pages.dev/articles/nginx/duplicate-location/
    edits:
      - file: roles/web/templates/site.conf.ftl
        replace: "location / {"
        with: "location / {\n        root /srv/shop/current;\n    }\n    location / {"
  - title: a server name twice
    source: https://adhdecode-articles-2.pages.dev/articles/nginx/conflicting-server-name/
    edits:
      - file: roles/web/templates/shared.conf.ftl
        append: |
          server {
              listen 443 ssl;
              server_name shop.example.com;
              ssl_certificate /etc/ssl/shop.example.com.crt;
              ssl_certificate_key /etc/ssl/private/shop.example.com.key;
          }
  - title: a misspelled option of sshd
    source: https://www.alibabacloud.com/help/en/elastic-compute-service/latest/bad-configuration-options
    edits:
      - file: roles/base/files/sshd.conf
        append: |
          PasswordAuthentification no
  - title: a port out of range
    source: https://www.alibabacloud.com/help/en/elastic-compute-service/latest/bad-configuration-options
    edits:
      - file: roles/base/files/sshd.conf
        append: |
          Port 222222
  - title: a global option after Match
    source: https://www.progressiverobot.com/2026/05/25/freebsd-15-sshd-fails-to-start-because-of-invalid-match-block-in-sshd_config/
    edits:
      - file: roles/base/files/sshd.conf
        append: |
          Match Group developers
            AllowTcpForwarding no
          UseDNS no
  - title: a sudo command without its path
    source: https://github.com/ansible-collections/community.general/issues/4745
    edits:
      - file: roles/people/tasks/main.yml
        replace: "/usr/bin/systemctl restart"
        with: "systemctl restart"
  - title: a sudo alias that another file has
    source: https://github.com/ansible-collections/community.general/issues/4745
    edits:
      - file: roles/people/tasks/main.yml
        append: |
          - name: sudo for support
            copy:
              dest: /etc/sudoers.d/support
              mode: "0440"
              content: |
                Cmnd_Alias SERVICES = /usr/sbin/service
                bob ALL=(root) SERVICES
              validate: visudo -cf %s
  - title: a sudo rule without a command, for a new person
    source: https://github.com/geerlingguy/ansible-role-security/issues/8
    edits:
      - file: group_vars/all.yml
        replace: "people:\n"
        with: "people:\n  - name: eve\n    groups: [developers]\n    key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIGqD/4fAsAFMI93WL7jkKQeXthKGDxBTYXSLIzKAwMzB eve@laptop\n"
      - file: roles/people/files/operators
        append: |
          eve ALL=(ALL)
  - title: Defaults in lower case
    source: https://github.com/apache/cloudstack-documentation/pull/289
    edits:
      - file: roles/people/files/operators
        append: |
          defaults:ann !requiretty
  - title: a second ExecStart in a drop-in
    source: https://github.com/wcbonner/GoveeBTTempLogger/issues/57
    edits:
      - file: roles/app/tasks/main.yml
        append: |
          - name: directory for overrides
            file: {path: /etc/systemd/system/shop.service.d, state: directory, mode: "0755"}
          - name: override
            copy:
              dest: /etc/systemd/system/shop.service.d/override.conf
              mode: "0644"
              content: |
                [Service]
                ExecStart=/usr/bin/python3 -m http.server --bind 127.0.0.1 9000
            notify: restart shop
  - title: a program without its path
    source: https://github.com/poise/poise-service/issues/39
    edits:
      - file: roles/app/templates/shop.service.ftl
        replace: "/usr/bin/python3 -m http.server"
        with: "start.sh"
  - title: a value of Restart that does not exist
    source: https://github.com/sysown/proxysql/pull/1925
    edits:
      - file: roles/app/templates/shop.service.ftl
        replace: "on-failure"
        with: "never"
  - title: a second ExecStart, together with a new package
    source: https://github.com/danrl/ratools/pull/24
    edits:
      - file: group_vars/all.yml
        replace: "packages: ["
        with: "packages: [htop, "
      - file: roles/app/templates/shop.service.ftl
        replace: "Restart="
        with: "ExecStart=/usr/bin/sleep infinity\nRestart="
  - title: a misspelled parameter of PostgreSQL
    source: https://pulse.support/kb/postgresql-config-file-error-f0000
    edits:
      - file: roles/database/files/shop.conf
        replace: "max_connections"
        with: "max_conections"
  - title: an invalid value for PostgreSQL
    source: https://pulse.support/kb/postgresql-config-file-error-f0000
    edits:
      - file: roles/database/files/shop.conf
        replace: "64MB"
        with: "64mb"
  - title: a value without its quotes
    source: https://www.errcodes.dev/postgresql/F0000-config-file-error
    edits:
      - file: roles/database/files/shop.conf
        append: |
          listen_addresses = *
  - title: an authentication method that does not exist
    source: https://www.errcodes.dev/postgresql/F0000-config-file-error
    not_validated: /etc/postgresql/15/main/pg_hba.conf
    edits:
      - file: roles/database/tasks/main.yml
        replace: "scram-sha-256"
        with: "scram-sha256"
