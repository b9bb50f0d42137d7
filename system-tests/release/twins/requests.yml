# Pull requests for the project beside this file. A model wrote and labelled them before any was tried. Each starts from the project.
# A broken one has the kind of mistake that its "like" reports or fixes; those without one have a kind that is common knowledge.
# An edit is [file, old, new]; without an old string, it appends to the file or creates it.
good:
  add a person: [[group_vars/all/main.yml, "[ann]", "[ann, bob]"]]
  add jq: [[group_vars/all/main.yml, "[curl]", "[curl, jq]"]]
  release 1.1: [[group_vars/all/main.yml, '"1.0"', '"1.1"']]
  move the portal to another port: [[group_vars/all/main.yml, "8000", "8001"]]
  move redis to another port: [[group_vars/all/main.yml, "6379", "6380"]]
  add a DNS record: [[group_vars/all/main.yml, "", "  - {name: mqtt.sensors.test, address: 127.0.0.1}\n"]]
  give memcached more memory: [[roles/memcached/templates/memcached.conf.j2, "-m 32", "-m 64"]]
  let redis evict old keys: [[roles/redis/templates/redis.conf.j2, "", "maxmemory-policy allkeys-lru\nappendonly yes\n"]]
  add a listener for websockets: [[roles/mosquitto/templates/mosquitto.conf.j2, "", "listener 9001\nprotocol websockets\n"]]
  limit the topics of mosquitto:
    - [roles/mosquitto/templates/mosquitto.conf.j2, "", "acl_file /etc/mosquitto/acl\n"]
    - [roles/mosquitto/tasks/main.yml, "- name: Configure", "- name: Limit the topics\n  copy: {dest: /etc/mosquitto/acl, content: \"topic sensors/#\\n\", owner: mosquitto, mode: \"0600\"}\n  notify: Restart mosquitto\n\n- name: Configure"]
  add a module for firmware:
    - [roles/rsyncd/templates/rsyncd.conf.j2, "", "\n[firmware]\npath = /srv/firmware\n"]
    - [roles/rsyncd/tasks/main.yml, "- name: Configure", "- name: Create the directory of the firmware\n  file: {path: /srv/firmware, state: directory, mode: \"0755\"}\n\n- name: Configure"]
  let all edges use each proxy: [[roles/tinyproxy/templates/tinyproxy.conf.j2, "", "{% for host in groups.edge %}\nAllow {{ hostvars[host].ansible_facts.default_ipv4.address }}\n{% endfor %}\n"]]
  add a security header: [[roles/lighttpd/templates/lighttpd.conf.j2, "", "server.modules += ( \"mod_setenv\" )\nsetenv.add-response-header = ( \"X-Frame-Options\" => \"DENY\" )\n"]]
  enable the access log:
    - [roles/lighttpd/tasks/main.yml, "- name: Start", "- name: Enable the access log\n  command: lighty-enable-mod accesslog\n  args: {creates: /etc/lighttpd/conf-enabled/10-accesslog.conf}\n  notify: Restart lighttpd\n\n- name: Start"]
  remove old uploads each night:
    - [roles/rsyncd/tasks/main.yml, "", "\n- name: Remove old uploads\n  cron: {name: uploads, cron_file: uploads, user: nobody, hour: \"3\", minute: \"7\", job: find /srv/uploads -type f -mtime +30 -delete}\n"]
  rotate the portal's log:
    - [group_vars/all/main.yml, "[curl]", "[curl, logrotate]"]
    - [roles/portal/tasks/main.yml, "", "\n- name: Rotate the log\n  copy:\n    dest: /etc/logrotate.d/portal\n    content: \"/var/log/portal/*.log {\\n  weekly\\n  copytruncate\\n  missingok\\n}\\n\"\n    mode: \"0644\"\n"]
  add a queue:
    - [site.yml, "mosquitto, rsyncd]", "mosquitto, rsyncd, beanstalkd]"]
    - [roles/beanstalkd/tasks/main.yml, "", "- name: Install beanstalkd\n  apt: {name: beanstalkd}\n\n- name: Start beanstalkd\n  service: {name: beanstalkd, state: started, enabled: true}\n"]
  rename a task and a handler:
    - [roles/memcached/tasks/main.yml, "Configure memcached", "Write the options of memcached"]
    - [roles/memcached/tasks/main.yml, "Restart memcached", "Restart the cache"]
    - [roles/memcached/handlers/main.yml, "Restart memcached", "Restart the cache"]
  note each deployment on the control machine:
    - [roles/portal/tasks/main.yml, "", "\n- name: Note the release\n  copy: {dest: \"{{ playbook_dir }}/released\", content: \"{{ app_release }}\", mode: \"0644\"}\n  delegate_to: localhost\n  become: false\n  run_once: true\n"]
  write the version of redis into the login message:
    - [roles/redis/tasks/main.yml, "", "\n- name: Read the version\n  command: redis-server --version\n  register: redis_version\n  changed_when: false\n\n- name: Write the login message\n  copy: {dest: /etc/motd, content: \"{{ redis_version.stdout }}\\n\", mode: \"0644\"}\n"]
broken:
  # Mistakes in the playbook.
  rename a variable, but not everywhere:  # like redhat-cop/infra-ansible#119
    - [group_vars/all/main.yml, "memcached_port", "cache_port"]
    - [roles/memcached/templates/memcached.conf.j2, "memcached_port", "cache_port"]
  use a variable that only one branch sets:  # like iiab/iiab#1184
    - [roles/dnsmasq/tasks/main.yml, "- name: Configure", "- name: Choose the domain\n  set_fact: {dns_domain: lab.test}\n  when: ansible_facts.distribution == 'Ubuntu'\n\n- name: Configure"]
    - [roles/dnsmasq/templates/dnsmasq.conf.j2, "", "domain={{ dns_domain }}\n"]
  write into a directory that does not exist:  # like snikket-im/snikket-server#162
    - [roles/portal/tasks/main.yml, "/etc/supervisor/conf.d/", "/etc/supervisord.d/"]
  misspell a condition, so that the records are never written:  # like bertvv/ansible-dnsmasq#10
    - [roles/dnsmasq/templates/dnsmasq.conf.j2, "in dns_records", "in dns_record | default([])"]
  set the mode that the daemon resets:  # like geerlingguy/ansible-role-redis#84
    - [roles/mosquitto/tasks/main.yml, "- name: Configure", "- name: Own the logs\n  file: {path: /var/log/mosquitto, state: directory, owner: root}\n  notify: Restart mosquitto\n\n- name: Configure"]
  name the package of another distribution: [[group_vars/all/main.yml, "[curl]", "[curl, bind-utils]"]]
  # Files that their program rejects.
  misspell an option of dnsmasq:  # like icpcsysops/ansible#130
    - [roles/dnsmasq/templates/dnsmasq.conf.j2, "no-resolv", "no-resolve"]
  set the port of lighttpd twice:  # like Entware/Entware-ng#125
    - [roles/lighttpd/templates/lighttpd.conf.j2, "", "server.port = 80\n"]
  forget a comma:  # like revspace/cipherlist.eu#4
    - [roles/lighttpd/templates/lighttpd.conf.j2, '( "mod_proxy" )', '( "mod_proxy" "mod_setenv" )']
  repeat a setting of the packaged file:  # like owntracks/tools#7
    - [roles/mosquitto/templates/mosquitto.conf.j2, "", "persistence_location /var/lib/mosquitto/\n"]
  use a percent sign for supervisor:  # like Supervisor/supervisor#980
    - [roles/portal/templates/portal.conf.j2, "", "environment=LOG_FORMAT=\"%t %p\"\n"]
  log into a directory that nobody creates:  # like Supervisor/supervisor#1143
    - [roles/portal/templates/portal.conf.j2, "/var/log/portal/", "/var/log/sensors/"]
  # Well-formed changes that do not run.
  take the directory of redis from its user:  # like GSA/data.gov#403
    - [roles/redis/tasks/main.yml, "- name: Configure", "- name: Protect the settings\n  file: {path: /etc/redis, state: directory, owner: root, group: root, mode: \"0750\"}\n  notify: Restart redis\n\n- name: Configure"]
  log where redis cannot write:  # like bitnami/charts#23885
    - [roles/redis/templates/redis.conf.j2, "/var/log/redis/redis-server.log", "/var/log/redis.log"]
  add a second server on port 80:  # like leiweibau/Pi.Alert#392
    - [roles/tinyproxy/templates/tinyproxy.conf.j2, "Port 8888", "Port 80"]
  make the directory of a socket under /var/run in a protected unit:  # like DavidWittman/ansible-redis#142
    - [roles/redis/templates/redis.conf.j2, "", "unixsocket /var/run/redis-sockets/redis.sock\n"]
    - [roles/redis/tasks/main.yml, "- name: Configure", "- name: Create the directory of the socket\n  file: {path: /var/run/redis-sockets, state: directory, owner: redis, mode: \"0755\"}\n\n- name: Configure"]
  bind memcached to the loopback: [[roles/memcached/templates/memcached.conf.j2, "0.0.0.0", "127.0.0.1"]]
  drop the listener, so that mosquitto serves only its own host: [[roles/mosquitto/templates/mosquitto.conf.j2, "listener 1883\n", ""]]
  import a library that is not installed: [[roles/portal/files/portal.py, "import socket\n", "import socket\nimport requests\n"]]
  call a script that fails at night:
    - [roles/rsyncd/tasks/main.yml, "", "\n- name: Archive the uploads\n  cron: {name: archive, cron_file: archive, user: nobody, hour: \"2\", minute: \"7\", job: tar czf /var/backups/uploads.tgz /srv/uploads}\n"]
# After these broken ones, each service answers what tests/verify.yml asks.
unseen:
  - misspell a condition, so that the records are never written
  - forget a comma  # lighttpd 1.4.69 drops the second module
  - call a script that fails at night
