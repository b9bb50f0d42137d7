# The cases of InterruptionsLabTest.
#   task     what is applied; files beside the playbook are "tree", "tree.tar", "job.sh" and "image"
#   before   shell text that restores the state before the task, in an empty /srv/cut
#   state    shell text that prints further results
#   random   matches the files whose content differs in each run
copy:
  task: "copy: {content: text, dest: /srv/cut/file, owner: deploy, mode: '0640', validate: 'test -s %s'}"
  before: chown deploy .
copy of a tree:
  task: "copy: {src: tree/, dest: /srv/cut/tree, owner: deploy, mode: '0640'}"
copy on the host:
  task: "copy: {src: /srv/given/tree/, remote_src: true, dest: /srv/cut/tree, owner: deploy, mode: '0750'}"
synchronize:
  task: "synchronize: {src: tree/, dest: /srv/cut, delete: true}"
  before: cp -a /srv/given/tree old
template:
  task: "template: {src: job.sh, dest: /srv/cut/file, mode: '0600'}"
lineinfile:
  task: "lineinfile: {path: /srv/cut/a/file, line: text, create: true, owner: deploy, mode: '0600'}"
assemble:
  task: "assemble: {src: /srv/given/tree/a/b, dest: /srv/cut/file, mode: '0600'}"
file:
  task: "file: {path: /srv/cut/tree, state: directory, recurse: true, owner: deploy, group: deploy, mode: '0750'}"
  before: cp -a /srv/given/tree .
file with parents:
  task: "file: {path: /srv/cut/a/b/c, state: directory, owner: deploy, mode: '0750'}"
file absent:
  task: "file: {path: /srv/cut/tree, state: absent}"
  before: cp -a /srv/given/tree .
acl:
  task: "acl: {path: /srv/cut/tree, entity: deploy, etype: user, permissions: rwx, state: present, recursive: true}"
  before: cp -a /srv/given/tree/a tree
  state: getfacl -Rp tree | grep -c deploy
get_url:
  task: "get_url: {url: 'http://127.0.0.1:8099/tree.tar', dest: /srv/cut/file, owner: deploy, mode: '0600'}"
uri:
  task: "uri: {url: 'http://127.0.0.1:8099/cgi-bin/post', method: POST, body: text}"
script:
  task: "script: job.sh"
archive:
  task: "archive: {path: /srv/given/tree, dest: /srv/cut/tree.zip, format: zip}"
archive with remove:
  task: "archive: {path: '/srv/cut/f*', dest: /srv/cut/tree.tar, format: tar, remove: true}"
  before: cp -a /srv/given/tree/f? /srv/given/tree/f1? .
unarchive with creates:
  task: "unarchive: {src: /srv/given/tree.tar, remote_src: true, dest: /srv/cut, creates: /srv/cut/a/b/f1, owner: deploy}"
  before: mkdir -p a/b
unarchive:
  task: "unarchive: {src: tree.tar, dest: /srv/cut}"
git:
  task: "git: {repo: /srv/given/repo, dest: /srv/cut/checkout}"
  state: git -C checkout status -sb
git update:
  task: "git: {repo: /srv/given/repo, dest: /srv/cut/checkout, version: main}"
  before: git clone -q -b one /srv/given/repo checkout 2>&1 && echo mine >checkout/untracked
  state: git -C checkout status -sb
git with a submodule:
  task: "git: {repo: /srv/given/outer, dest: /srv/cut/checkout}"
  state: git -C checkout status -sb; git -C checkout submodule status
user:
  task: "user: {name: cut, groups: [adm], skeleton: /srv/given/skel, password: '$1$a$b', update_password: on_create, generate_ssh_key: true, ssh_key_type: ed25519}"
  before: userdel -r cut || true
  state: ssh-keygen -yf /home/cut/.ssh/id_ed25519 | cmp - /home/cut/.ssh/id_ed25519.pub
  random: id_ed25519
user without a home:
  task: "user: {name: cut, skeleton: /srv/given/skel}"
  before: userdel -r cut; useradd -M cut
user changed:
  task: "user: {name: cut, uid: 2345, home: /srv/cut/home, move_home: true, shell: /bin/bash}"
  before: userdel -r cut; useradd -m -k /srv/given/skel cut
user absent:
  task: "user: {name: cut, state: absent, remove: true}"
  before: userdel -r cut; useradd -m -k /srv/given/skel -G adm cut
group:
  task: "group: {name: cuts}"
  before: groupdel cuts || true
authorized_key:
  task: "authorized_key: {user: cut, key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl}"
  before: id cut || useradd -m cut; rm -rf /home/cut/.ssh
cron:
  task: "cron: {name: cut, job: 'true', month: '2', day: '30'}"
  before: crontab -r || true
  state: crontab -l
  random: crontabs
sudoers:
  task: "sudoers: {name: cut, user: nobody, commands: /bin/true}"
  before: rm -f /etc/sudoers.d/cut
alternatives:
  task: "alternatives: {name: cut, link: /srv/cut/link, path: /bin/true}"
  before: update-alternatives --remove-all cut || true
  state: update-alternatives --query cut
timezone:
  task: "timezone: {name: Europe/Berlin}"
  before: ln -sf /usr/share/zoneinfo/UTC /etc/localtime; echo UTC >/etc/timezone
hostname:
  task: "hostname: {name: '${inventory_hostname}'}"
  before: hostname localhost; echo localhost >/etc/hostname
  state: hostname
locale_gen:
  task: "locale_gen: {name: de_DE}"
  before: sed -i 's/^de_DE/# &/' /etc/locale.gen; rm -f /usr/lib/locale/locale-archive
  state: locale -a
sysctl:
  task: "sysctl: {name: net.ipv4.tcp_fin_timeout, value: 31, sysctl_file: /srv/cut/file}"
  before: sysctl -w net.ipv4.tcp_fin_timeout=60
  state: sysctl net.ipv4.tcp_fin_timeout
service:
  task: "service: {name: cron, state: started, enabled: true}"
  before: systemctl reset-failed cron; systemctl stop cron; rm -f /etc/systemd/system/*/cron.service
  state: systemctl is-active cron
mount:
  task: "mount: {path: /srv/cut/point, src: tmpfs, fstype: tmpfs, state: mounted}"
  before: chown deploy .; sed -i /srv.cut/d /etc/fstab
  state: grep -c -e /srv/cut -e plumb-mount /proc/mounts; umount point
openssh_keypair:
  task: "openssh_keypair: {path: /srv/cut/key, type: ed25519, owner: deploy}"
  state: ssh-keygen -lf key >/srv/given/print; ssh-keygen -lf key.pub | cmp - /srv/given/print
  random: /srv/cut/key
openssl_privatekey:
  task: "openssl_privatekey: {path: /srv/cut/key, type: Ed25519, owner: deploy}"
  state: openssl pkey -in key -noout
  random: /srv/cut/key
openssl_csr:
  task: "openssl_csr: {path: /srv/cut/csr, privatekey_path: /srv/cut/key, common_name: cut}"
  before: openssl genpkey -algorithm ed25519 -out key
  state: openssl req -in csr -noout -subject
  random: /srv/cut/
x509_certificate:
  task: "x509_certificate: {path: /srv/cut/crt, privatekey_path: /srv/cut/key, csr_path: /srv/cut/csr, provider: selfsigned}"
  before: openssl genpkey -algorithm ed25519 -out key; openssl req -new -key key -subj /CN=cut -out csr
  state: openssl x509 -in crt -noout -subject
  random: /srv/cut/
apt:
  task: "apt: {name: cut-app, policy_rc_d: 101}"
  before: dpkg --purge cut-app cut-lib
  state: dpkg -l 'cut-*' | grep cut-; apt-mark showauto 'cut-*'
apt absent:
  task: "apt: {name: [cut-app, cut-lib], state: absent, purge: true}"
  before: dpkg -i /srv/given/cut-lib.deb /srv/given/cut-app.deb
  state: dpkg -l | grep cut-
apt with deb:
  task: "apt: {deb: 'http://127.0.0.1:8099/cut-lib.deb'}"
  before: dpkg --purge cut-app cut-lib
  state: dpkg -l cut-lib | grep cut-
apt_repository:
  task: "apt_repository: {repo: 'deb [trusted=yes] http://127.0.0.1:8099 ./', filename: cut}"
  before: rm -f /etc/apt/sources.list.d/cut.list /var/lib/apt/lists/127*
  state: ls /var/lib/apt/lists
deb822_repository:
  task: "deb822_repository: {name: cut, uris: 'http://127.0.0.1:8099/none', suites: ./, signed_by: 'http://127.0.0.1:8099/key.gpg', enabled: false}"
  before: rm -f /etc/apt/sources.list.d/cut.sources /etc/apt/keyrings/cut*
apt_key:
  task: "apt_key: {file: /srv/given/key.gpg, keyring: /srv/cut/keys.gpg}"
dpkg_divert:
  task: "dpkg_divert: {path: /srv/cut/file, rename: true}"
  before: dpkg-divert --no-rename --remove /srv/cut/file; echo text >file
  state: dpkg-divert --list '/srv/cut/*'
iptables_chain:
  task: "iptables_chain: {chain: FORWARD, rules: [{source: 192.0.2.1, jump: DROP}]}"
  before: iptables -F FORWARD; iptables -F plumb-FORWARD; iptables -X plumb-FORWARD; systemctl disable plumb-iptables; rm -rf /etc/plumb /etc/systemd/system/plumb-*
  state: iptables -S
network_namespace:
  task: "network_namespace: {name: cut}"
  before: ip netns delete cut; systemctl disable plumb-links; rm -rf /etc/plumb /etc/systemd/system/plumb-*
  state: ip -n cut -br link
network_link:
  task: "network_link: {name: cut0, type: bridge, addresses: [192.0.2.1/24]}"
  before: ip link delete cut0; systemctl disable plumb-links; rm -rf /etc/plumb /etc/systemd/system/plumb-*
  state: ip -4 -o address show dev cut0 up | cut -d' ' -f2-
pip:
  task: "pip: {name: pip, virtualenv: /srv/cut/venv, virtualenv_command: python3 -m venv}"
  random: RECORD
debconf:
  task: "debconf: {name: cut, question: cut/answer, vtype: string, value: text}"
  before: echo PURGE | debconf-communicate cut
  state: debconf-show cut
postgresql_user:
  task: "{postgresql_user: {name: cut, password: secret, role_attr_flags: CREATEDB}, become: true, become_user: postgres}"
  before: pg -c 'DROP DATABASE IF EXISTS cut' -c 'DROP ROLE IF EXISTS cut'
  state: pg -c "SELECT rolcreatedb, rolpassword IS NULL FROM pg_authid WHERE rolname = 'cut'"
postgresql_db:
  task: "{postgresql_db: {name: cut, owner: cut, conn_limit: 7}, become: true, become_user: postgres}"
  before: pg -c 'DROP DATABASE IF EXISTS cut' -c 'DROP ROLE IF EXISTS cut' -c 'CREATE ROLE cut'
  state: pg -c "SELECT datdba::regrole, datconnlimit FROM pg_database WHERE datname = 'cut'"
postgresql_privs:
  task: "{postgresql_privs: {db: postgres, type: table, objs: 'a,b', privs: 'SELECT,UPDATE', roles: pg_monitor}, become: true, become_user: postgres}"
  before: pg -c 'DROP TABLE IF EXISTS a, b' -c 'CREATE TABLE a ()' -c 'CREATE TABLE b ()'
  state: pg -c "SELECT relacl FROM pg_class WHERE relname IN ('a', 'b')"
mysql_user:
  task: "mysql_user: {name: cut, password: secret, priv: 'cut.*:SELECT/other.*:INSERT', update_password: on_create}"
  before: mysql -e 'DROP USER IF EXISTS cut@localhost'
  state: mysql -e 'SHOW GRANTS FOR cut@localhost'
mysql_db:
  task: "mysql_db: {name: cut, state: import, target: /srv/given/dump.sql}"
  before: mysql -e 'DROP DATABASE IF EXISTS cut'
  state: mysql -e 'SELECT * FROM cut.t'
docker_image:
  task: "docker_image: {name: cut, source: build, build: {path: image}}"
  before: docker rmi cut || true
  state: docker image inspect -f '{{.Config.Labels.cut}}' cut; docker ps -aq
docker_container:
  task: "docker_container: {name: cut, image: cut-base, command: [/bin/busybox, sleep, '9999'], network_mode: none, env: {A: new}, stop_timeout: 1}"
  before: docker ps -aq | xargs -r docker rm -f; docker run -d --name cut --network none --stop-signal KILL -e A=old cut-base /bin/busybox sleep 9999
  state: docker ps -a --format '{{.Names}} {{.State}}'; docker inspect -f '{{.Config.Env}}' cut; docker rm -f cut
docker_network:
  task: "docker_network: {name: cut, ipam_config: [{subnet: 192.0.2.0/25}], allow_recreate: true}"
  before: docker network ls -qf name=cut | xargs -r docker network rm; docker network create --subnet 192.0.2.128/25 cut
  state: docker network inspect -f '{{.IPAM.Config}}' cut
