# Correct playbooks that install a program and configure it in one run. A model wrote them before any was tried. The two comments below mark later corrections.
# `works` is a command that succeeds on the host afterwards. Each `apt` task updates the lists, and installs no recommended packages.

memcached-job:
  about: a cron job as the account of a package
  tasks:
    - apt: {name: memcached}
    - copy: {dest: /etc/cron.d/memcached-stats, mode: "0644", content: "*/5 * * * * memcache date >/tmp/memcached-seen\n"}
  works: systemctl is-active memcached && test -f /etc/cron.d/memcached-stats

postgresql:
  about: settings, access rules and a nightly dump of a new cluster
  tasks:
    - apt: {name: postgresql}
    - copy: {dest: /etc/postgresql/15/main/conf.d/site.conf, content: "port = 5433\nwork_mem = 8MB\n", owner: postgres, mode: "0644"}
      notify: restart postgresql
    - lineinfile: {path: /etc/postgresql/15/main/pg_hba.conf, line: host all all 10.0.0.0/8 scram-sha-256}
      notify: restart postgresql
    - cron: {name: dump, cron_file: dump, user: postgres, hour: "3", minute: "0", job: pg_dumpall >/var/lib/postgresql/all.sql}
  handlers:
    - {name: restart postgresql, service: {name: postgresql, state: restarted}}
  works: pg_isready -p 5433

redis-rotation:
  about: logrotate with the account of a package, on a host that has logrotate
  before: [logrotate]
  tasks:
    - apt: {name: redis-server}
    - lineinfile: {path: /etc/redis/redis.conf, regexp: "^port ", line: port 6380}
      notify: restart redis
    - copy: {dest: /etc/logrotate.d/redis-slow, mode: "0644", content: "/var/log/slow-queries.log {\n  weekly\n  missingok\n  create 640 redis adm\n}\n"}
  handlers:
    - {name: restart redis, service: {name: redis-server, state: restarted}}
  works: redis-cli -p 6380 ping

snakeoil:
  about: a site with the certificate that a package generates, on a host that has nginx
  before: [nginx-light]
  tasks:
    - apt: {name: ssl-cert}
    - copy: {dest: /etc/nginx/conf.d/tls.conf, content: "server {\n  listen 443 ssl;\n  include snippets/snakeoil.conf;\n  return 200 tls;\n}\n"}
      notify: reload nginx
  handlers:
    - {name: reload nginx, service: {name: nginx, state: reloaded}}
  works: curl -fsk https://localhost/ | grep tls

nginx-sites:
  about: a new nginx that is started while two default servers exist
  tasks:
    - apt: {name: nginx-light}
    - copy: {dest: /etc/nginx/sites-available/shop, content: "server {\n  listen 80 default_server;\n  return 200 shop;\n}\n"}
      notify: reload nginx
    - file: {src: /etc/nginx/sites-available/shop, dest: /etc/nginx/sites-enabled/shop, state: link}
    - service: {name: nginx, state: started, enabled: true}
    - file: {path: /etc/nginx/sites-enabled/default, state: absent}
  handlers:
    - {name: reload nginx, service: {name: nginx, state: reloaded}}
  works: curl -fs http://localhost/ | grep shop

scripted-certificate:
  about: a site before the script that makes its certificate, whose path the script computes
  before: [nginx-light, openssl]
  tasks:
    - copy: {dest: /etc/nginx/conf.d/intranet.conf, content: "server {\n  listen 8443 ssl;\n  ssl_certificate /etc/pki/intranet.crt;\n  ssl_certificate_key /etc/pki/intranet.key;\n  return 200 intranet;\n}\n"}
      notify: reload nginx
    - copy:
        dest: /usr/local/sbin/issue
        mode: "0755"
        content: |
          #!/bin/sh -e
          cd /etc; mkdir -p pki; cd pki
          openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj "/CN=$1" -keyout "$1.key" -out "$1.crt"
    - command: issue intranet
  handlers:
    - {name: reload nginx, service: {name: nginx, state: reloaded}}
  works: curl -fsk https://localhost:8443/ | grep intranet

nginx-module:
  about: a directive of a module that a package adds, on a host that has nginx
  before: [nginx-light]
  tasks:
    - apt: {name: libnginx-mod-http-headers-more-filter}
    - copy: {dest: /etc/nginx/conf.d/headers.conf, content: "more_set_headers 'Server: shop';\n"}
      notify: restart nginx
  handlers:
    - {name: restart nginx, service: {name: nginx, state: restarted}}
  works: "curl -sI http://localhost/ | grep 'Server: shop'"

make-install:
  about: the unit of a program that make installs
  tasks:
    - apt: {name: make}
    - file: {path: /opt/ticker, state: directory}
    - copy: {dest: /opt/ticker/Makefile, content: "PREFIX = /usr/local\ninstall:\n\tinstall /bin/sleep $(PREFIX)/bin/ticker\n"}
    - command: {cmd: make install, chdir: /opt/ticker}
    - copy: {dest: /etc/systemd/system/ticker.service, content: "[Service]\nExecStart=/usr/local/bin/ticker infinity\n[Install]\nWantedBy=multi-user.target\n"}
    - systemd: {name: ticker, state: started, enabled: true, daemon_reload: true}
  works: systemctl is-active ticker

installer:
  about: an installer that makes an account and a program, with their timer and cron job
  tasks:
    - copy:
        dest: /root/install.sh
        content: |
          name=agent
          useradd --system "$name"
          install -D /bin/true "/opt/$name/bin/$name"
    - command: sh /root/install.sh
    - copy: {dest: /etc/systemd/system/agent.service, content: "[Service]\nType=oneshot\nUser=agent\nExecStart=/opt/agent/bin/agent\n"}
    - copy: {dest: /etc/systemd/system/agent.timer, content: "[Timer]\nOnCalendar=daily\n[Install]\nWantedBy=timers.target\n"}
    - copy: {dest: /etc/cron.d/agent, mode: "0644", content: "@hourly agent /opt/agent/bin/agent\n"}
    - systemd: {name: agent.timer, state: started, enabled: true, daemon_reload: true}
  works: systemctl is-active agent.timer && systemctl start agent

jail-for-new-log:
  about: a jail for the log that a new service creates, on a host that has fail2ban
  before: [fail2ban]
  prepare: touch /var/log/auth.log && systemctl restart fail2ban
  tasks:
    - copy: {dest: /etc/systemd/system/portal.service, content: "[Service]\nExecStart=/bin/sleep infinity\nStandardOutput=append:/var/log/portal.log\n"}
    - systemd: {name: portal, state: started, daemon_reload: true}
    - copy: {dest: /etc/fail2ban/jail.d/portal.conf, content: "[portal]\nenabled = true\nfilter = nginx-http-auth\nlogpath = /var/log/portal.log\n"}
      notify: restart fail2ban
  handlers:
    - {name: restart fail2ban, service: {name: fail2ban, state: restarted}}
  works: fail2ban-client status portal

fail2ban:
  about: a new fail2ban, whose default jail is broken until the playbook selects the journal
  tasks:
    - apt: {name: [fail2ban, python3-systemd]}
    - copy: {dest: /etc/fail2ban/jail.d/limits.conf, content: "[DEFAULT]\nmaxretry = 50\n"}
    # The module would fail here whenever it sees the service exit, in a plain apply too.
    - command: systemctl restart fail2ban
    - copy: {dest: /etc/fail2ban/jail.local, content: "[sshd]\nbackend = systemd\n"}
      notify: restart fail2ban
  handlers:
    - {name: restart fail2ban, service: {name: fail2ban, state: restarted}}
  works: fail2ban-client status sshd

haproxy:
  about: a new HAProxy with a task's own validator, and a certificate that a command joins
  tasks:
    - apt: {name: [haproxy, ssl-cert]}
    - shell: cd /etc/ssl && cat certs/ssl-cert-snakeoil.pem private/ssl-cert-snakeoil.key >private/site.pem
    - blockinfile:
        path: /etc/haproxy/haproxy.cfg
        block: "frontend site\n  bind :8443 ssl crt /etc/ssl/private/site.pem\n  http-request return status 200 content-type text/plain string balanced\n"
        validate: haproxy -c -f %s
      notify: reload haproxy
  handlers:
    - {name: reload haproxy, service: {name: haproxy, state: reloaded}}
  works: curl -fsk https://localhost:8443/ | grep balanced

apache:
  about: a new Apache with modules and a site that its own tools enable
  tasks:
    - apt: {name: apache2}
    - copy: {dest: /etc/apache2/sites-available/blog.conf, content: "Listen 8080\n<VirtualHost *:8080>\n  Header always set X-Site blog\n  RewriteEngine on\n</VirtualHost>\n"}
    - command: a2ensite blog
      notify: restart apache
    - {apache2_module: {name: "${item}"}, loop: [headers, rewrite], notify: restart apache}
  handlers:
    - {name: restart apache, service: {name: apache2, state: restarted}}
  works: "curl -sI http://localhost:8080/ | grep 'X-Site: blog'"

apache-module:
  about: a module from a package whose name does not contain the directive, on a host that has Apache
  before: [apache2]
  tasks:
    - apt: {name: libapache2-mod-xsendfile}
    - copy: {dest: /etc/apache2/conf-enabled/files.conf, content: "XSendFile on\n"}
      notify: reload apache
  handlers:
    - {name: reload apache, service: {name: apache2, state: reloaded}}
  works: apache2ctl -M | grep xsendfile && systemctl is-active apache2

sudoers:
  about: rules of sudo for the account and the programs of a package
  tasks:
    - apt: {name: [munin-node]}
    # With the package's address, the service does not start on a lab host.
    - lineinfile: {path: /etc/munin/munin-node.conf, regexp: "^host ", line: host 127.0.0.1}
      notify: restart munin
    - copy: {dest: /etc/sudoers.d/munin, mode: "0440", content: "Cmnd_Alias MUNIN = /usr/sbin/munin-run\nDefaults:munin !requiretty\nmunin ALL=(root) NOPASSWD: MUNIN\n", validate: visudo -cf %s}
    - copy: {dest: /etc/cron.d/munin-load, mode: "0644", content: "0 * * * * munin sudo munin-run load\n"}
  handlers:
    - {name: restart munin, service: {name: munin-node, state: restarted}}
  works: systemctl is-active munin-node && runuser -u munin -- sudo -n munin-run load

sshd-certificate:
  about: drop-ins of sshd with a host key that a command makes, and an override of the playbook's own
  tasks:
    - apt: {name: libpam-tmpdir}
    - shell: cd /etc/ssh && ssh-keygen -q -t ecdsa -b 384 -N '' -f site_key
    - copy: {dest: /etc/ssh/sshd_config.d/10-jump.conf, mode: "0644", content: "AllowTcpForwarding yes\n"}
      notify: reload ssh
    - copy: {dest: /etc/ssh/sshd_config.d/60-site.conf, mode: "0644", content: "AllowTcpForwarding no\nHostKey /etc/ssh/ssh_host_ed25519_key\nHostKey /etc/ssh/site_key\n"}
      notify: reload ssh
  handlers:
    - {name: reload ssh, service: {name: ssh, state: reloaded}}
  works: sshd -T | grep site_key

unit-drop-in:
  about: a drop-in for the unit of a new package, and a unit that requires it
  tasks:
    - apt: {name: beanstalkd}
    - file: {path: /etc/systemd/system/beanstalkd.service.d, state: directory}
    - copy: {dest: /etc/systemd/system/beanstalkd.service.d/limits.conf, content: "[Service]\nLimitNOFILE=4096\n"}
      notify: restart queue
    - copy: {dest: /etc/systemd/system/consumer.service, content: "[Unit]\nRequires=beanstalkd.service\n[Service]\nUser=beanstalkd\nExecStart=/bin/sleep infinity\n"}
    - systemd: {name: consumer, state: started, daemon_reload: true}
  handlers:
    - {name: restart queue, systemd: {name: beanstalkd, state: restarted, daemon_reload: true}}
  works: systemctl is-active consumer && systemctl show beanstalkd | grep LimitNOFILE=4096

logrotate:
  about: a new logrotate, with a rule for an account and a directory that a later package brings
  tasks:
    - apt: {name: logrotate}
    - copy: {dest: /etc/logrotate.d/broker, mode: "0644", content: "/var/log/mosquitto/audit.txt {\n  su mosquitto mosquitto\n  daily\n  missingok\n}\n"}
    - apt: {name: mosquitto}
  works: logrotate -d /etc/logrotate.conf && systemctl is-active mosquitto

own-validator:
  about: a task's own validator that needs the files of a new package
  tasks:
    - apt: {name: dnsmasq-base}
    - apt: {name: dns-root-data}
    - copy: {dest: /etc/resolver.conf, content: "port=5353\nconf-file=/usr/share/dnsmasq-base/trust-anchors.conf\n", validate: dnsmasq --test -C %s}
    - copy: {dest: /etc/systemd/system/resolver.service, content: "[Service]\nExecStart=/usr/sbin/dnsmasq -k -C /etc/resolver.conf\n"}
    - systemd: {name: resolver, state: started, daemon_reload: true}
  works: systemctl is-active resolver

proxy-by-name:
  about: a proxy for an application whose name and run directory the playbook makes, on a host that has nginx
  before: [nginx-light]
  tasks:
    - apt: {name: busybox}
    - shell: echo '127.0.0.1 backend.internal' | tee -a /etc/hosts
    - copy: {dest: /etc/systemd/system/backend.service, content: "[Service]\nExecStart=/bin/busybox httpd -f -p 9000 -h /etc\nLogsDirectory=backend\n"}
    - systemd: {name: backend, state: started, daemon_reload: true}
    - copy: {dest: /etc/nginx/conf.d/backend.conf, content: "server {\n  listen 8080;\n  access_log /var/log/backend/proxy.log;\n  location / { proxy_pass http://backend.internal:9000; }\n}\n"}
      notify: reload nginx
  handlers:
    - {name: reload nginx, service: {name: nginx, state: reloaded}}
  works: curl -fs http://localhost:8080/debian_version
