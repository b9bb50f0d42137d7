# Typical tasks for plumb doc and docs/modules, separated by empty lines, the simplest of a module first.
# Modules that are not here show an example that plumb composes of their arguments.

- name: install packages
  apt:
    name: [nginx, curl]

- name: remove a package and its configuration files
  apt:
    name: apache2
    state: absent
    purge: true

- name: upgrade all packages, with package lists that are at most an hour old
  apt:
    upgrade: safe
    update_cache: true
    cache_valid_time: 3600

- name: packages of a vendor
  apt_repository:
    repo: deb [signed-by=/etc/apt/keyrings/docker.asc] https://download.docker.com/linux/debian bookworm stable
    filename: docker

- name: packages of a vendor
  deb822_repository:
    name: docker
    uris: https://download.docker.com/linux/debian
    suites: bookworm
    components: stable
    signed_by: /etc/apt/keyrings/docker.asc

- name: key of an administrator
  authorized_key:
    user: deploy
    key: "${file('keys/ann.pub')}"

- name: hosts of the cluster
  blockinfile:
    path: /etc/hosts
    block: |
      192.0.2.11 db1
      192.0.2.12 db2

- name: run a program once
  command:
    cmd: /opt/app/bin/migrate --all
    creates: /var/lib/app/migrated

- name: read a value, which changes nothing
  command:
    cmd: uname -r
  register: kernel
  changed_when: false

- name: copy a file from the directory files
  copy:
    src: motd
    dest: /etc/motd
    mode: "0644"

- name: write a file, and check it first
  copy:
    content: "deploy ALL=(ALL) NOPASSWD: /usr/bin/systemctl restart app\n"
    dest: /etc/sudoers.d/deploy
    mode: "0440"
    validate: visudo -cf %s

- name: nightly backup
  cron:
    name: backup
    user: postgres
    hour: "2"
    minute: "30"
    job: /usr/local/bin/backup

- name: show a value
  debug:
    msg: "${inventory_hostname} has ${ansible_facts.memtotal_mb} MB of memory"

- name: a web server
  docker_container:
    name: web
    image: nginx:1.27
    published_ports: ["8080:80"]
    volumes: ["/srv/www:/usr/share/nginx/html:ro"]
    restart_policy: unless-stopped

- name: a directory for uploads
  file:
    path: /srv/uploads
    state: directory
    owner: www-data
    group: www-data
    mode: "0750"

- name: a link to the current release
  file:
    path: /srv/app/current
    src: /srv/app/releases/42
    state: link

- name: remove a file
  file:
    path: /etc/nginx/sites-enabled/default
    state: absent

- name: download a program and verify it
  get_url:
    url: https://example.com/tool-1.4.2
    dest: /usr/local/bin/tool
    checksum: sha256:e3b0c44298fc1c149afbf4c8996fb92427ae41e4649b934ca495991b7852b855
    mode: "0755"

- name: check out a release
  git:
    repo: https://example.com/app.git
    dest: /srv/app
    version: v1.4.2

- name: group of the application
  group:
    name: app
    system: true

- name: a setting of PHP
  ini_file:
    path: /etc/php/8.2/fpm/php.ini
    section: PHP
    option: memory_limit
    value: 256M

- name: allow connections to the web server
  iptables:
    chain: INPUT
    protocol: tcp
    destination_port: "443"
    jump: ACCEPT

- name: forbid logins with passwords
  lineinfile:
    path: /etc/ssh/sshd_config
    regexp: ^#?PasswordAuthentication
    line: PasswordAuthentication no
  notify: reload sshd

- name: mount a disk now and at every boot
  mount:
    path: /srv/data
    src: /dev/vdb1
    fstype: ext4
    state: mounted

- name: install packages with the package manager of the host
  package:
    name: [git, rsync]

- name: requirements of an application
  pip:
    requirements: /srv/app/requirements.txt
    virtualenv: /srv/app/venv

- name: database of the application
  postgresql_db:
    name: app
    owner: app
  become_user: postgres

- name: another port in all configuration files
  replace:
    path: /etc/apache2/ports.conf
    regexp: ^Listen 80$
    replace: Listen 8080

- name: start now and at every boot
  service:
    name: nginx
    state: started
    enabled: true

- name: reload, usually as a handler
  service:
    name: nginx
    state: reloaded

- name: use a variable in later tasks
  set_fact:
    release_dir: /srv/app/releases/${version}

- name: a line with pipes and redirections
  shell:
    cmd: pg_dump app | gzip >/var/backups/app.sql.gz
    creates: /var/backups/app.sql.gz

- name: does a file exist?
  stat:
    path: /etc/app/disabled
  register: disabled

- name: copy the website
  synchronize:
    src: site/
    dest: /srv/www/
    delete: true

- name: forward packets
  sysctl:
    name: net.ipv4.ip_forward
    value: "1"

- name: configuration from the template templates/nginx.conf.ftl
  template:
    src: nginx.conf.ftl
    dest: /etc/nginx/nginx.conf
    mode: "0644"
    validate: nginx -t -c %s
  notify: reload nginx

- name: allow the web server and enable the firewall
  ufw:
    rule: allow
    port: "443"
    proto: tcp
    state: enabled

- name: unpack an archive that is beside the playbook
  unarchive:
    src: app-1.4.2.tar.gz
    dest: /srv/app
    creates: /srv/app/bin/app

- name: wait until the application is healthy
  uri:
    url: http://127.0.0.1:8080/health
  register: health
  until: health.status == 200
  retries: 30
  delay: 2

- name: a user that may use docker
  user:
    name: ann
    groups: [docker]
    append: true
    shell: /bin/bash

- name: remove a user and the home directory
  user:
    name: bob
    state: absent
    remove: true

- name: wait until a port accepts connections
  wait_for:
    port: 5432
    timeout: 60

- name: sign a request with its own key
  x509_certificate:
    path: /etc/ssl/web.crt
    csr_path: /etc/ssl/web.csr
    provider: selfsigned
    privatekey_path: /etc/ssl/private/web.key
