# The cases of InterruptionsLabTest.
#   task     what is applied; files beside the playbook are "tree", "tree.tar", "job.sh" and "image"
#   given    a task that is applied once, before the case
#   before   shell text that restores the state before the task, in an empty /srv/cut
#   state    shell text that prints further results
#   random   matches the files whose content differs in each run
#   needs    programs of interruptions-programs.sh, which are installed at their first use
#   moments  "processes": a moment is the start of a process instead of a point in time; for tasks that mostly wait for a daemon
#   after    shell text that ends what the case has started
#   skip     why the case cannot run in the lab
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
rolling_service:
  task: "rolling_service: {name: cron}"
  before: systemctl reset-failed cron; systemctl stop cron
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
docker_volume:
  task: "docker_volume: {name: cut, labels: {a: new}, recreate: options-changed}"
  before: docker volume rm -f cut; docker volume create --label a=old cut
  state: docker volume ls --filter name=cut --format '{{.Name}} {{.Labels}}'
docker_image_build:
  task: "docker_image_build: {name: cut, path: /srv/cut, nocache: true, network: none}"
  before: docker rmi cut; docker image prune -f; printf 'FROM cut-base\nCOPY Dockerfile /\nLABEL cut=1\n' >Dockerfile
  state: docker image inspect -f '{{.Config.Labels.cut}}' cut; docker ps -aq
docker_login:
  needs: registry
  task: "docker_login: {registry_url: '127.0.0.1:5000', username: cut, password: secret, config_path: /srv/cut/config.json}"
docker_image_pull:
  needs: registry
  task: "docker_image_pull: {name: '127.0.0.1:5000/cut'}"
  before: docker rmi 127.0.0.1:5000/cut
  state: docker images --format '{{.Repository}}' 127.0.0.1:5000/cut; ls -A /var/lib/docker/tmp
docker_compose_v2:
  needs: compose
  task: "docker_compose_v2: {project_src: /srv/cut}"
  before: remove_containers; compose_file old; docker compose create; compose_file new
  state: containers; docker inspect -f '{{.Config.Env}}' cut-app-1
  after: remove_containers
docker_compose_v2 absent:
  needs: compose
  task: "docker_compose_v2: {project_src: /srv/cut, state: absent, remove_volumes: true}"
  before: remove_containers; compose_file old; docker compose create
  state: containers; docker network ls -qf name=cut_; docker volume ls -qf name=cut_
docker_daemon:
  task: "docker_daemon: {settings: {log-driver: journald}}"
  moments: processes
  before: docker_with ''
  state: docker info -f '{{.LoggingDriver}}'
  after: docker_with ''
docker_daemon reloaded:
  task: "docker_daemon: {settings: {labels: [cut=new]}}"
  moments: processes
  before: >-
    docker_with '{"labels": ["cut=old"]}'
  state: docker info -f '{{.Labels}}'
  after: docker_with ''
docker_swarm:
  task: "docker_swarm: {advertise_addr: '${ansible_host}'}"
  moments: processes
  before: docker swarm leave --force
  state: docker node inspect -f '{{.Spec.Labels}} {{.Spec.Role}} {{.Status.State}}' self
  after: docker swarm leave --force
docker_swarm_service:
  task: "docker_swarm_service: {name: cut, image: cut-base, command: [/bin/busybox, sleep, '9999'], mode: global, stop_signal: KILL}"
  moments: processes
  before: docker swarm init --advertise-addr "$(address)"; docker service rm cut; docker service create -d --no-resolve-image --name cut --replicas 0 --entrypoint /bin/busybox cut-base
  state: docker service ls --format '{{.Name}} {{.Mode}} {{.Replicas}}'
  after: docker swarm leave --force
cluster_secret:
  task: "cluster_secret: {path: /srv/cut/secret}"
  state: wc -c secret
  random: /srv/cut/secret
etcd_certificates:
  task: "etcd_certificates: {addresses: [127.0.0.1], directory: /srv/cut/tls, user: nobody, data_dir: /srv/cut/data}"
  state: for file in tls/*.crt; do openssl verify -CAfile tls/ca.crt "$file"; test "$(openssl pkey -in "${file%crt}key" -pubout)" = "$(openssl x509 -in "$file" -noout -pubkey)"; echo "$file $?"; done
  random: /srv/cut/tls
etcd_member:
  needs: etcd
  task: "etcd_member: {name: cut, unit: cut, peer_urls: 'http://${ansible_host}:12380', client_urls: 'http://${ansible_host}:12379', data_dir: /srv/given/etcd/cut, allow_single: true, token: old}"
  moments: processes
  before: remove_unit cut; rm -rf /etc/etcd /srv/given/etcd/*
  state: etcd_state
  after: remove_unit cut
etcd_member changed:
  needs: etcd
  given: "etcd_member: {name: cut, unit: cut, peer_urls: 'http://${ansible_host}:12380', client_urls: 'http://${ansible_host}:12379', data_dir: /srv/given/etcd/cut, allow_single: true, token: old}"
  task: "etcd_member: {name: cut, unit: cut, peer_urls: 'http://${ansible_host}:12380', client_urls: 'http://${ansible_host}:12379', data_dir: /srv/given/etcd/cut, allow_single: true, token: new}"
  moments: processes
  before: restore_given /etc/etcd/cut.env /etc/systemd/system/cut.service; rm -rf /var/lib/plumb/daemons; systemctl daemon-reload; systemctl restart cut
  state: etcd_state
  after: remove_unit cut; rm -rf /etc/etcd /srv/given/etcd/*
etcd_member that systemd takes for enabled:
  needs: etcd
  given: "etcd_member: {name: cut, unit: cut, peer_urls: 'http://${ansible_host}:12380', client_urls: 'http://${ansible_host}:12379', data_dir: /srv/given/etcd/cut, allow_single: true, token: old}"
  task: "etcd_member: {name: cut, unit: cut, peer_urls: 'http://${ansible_host}:12380', client_urls: 'http://${ansible_host}:12379', data_dir: /srv/given/etcd/cut, allow_single: true, token: old}"
  before: systemctl enable cut; systemctl show cut; rm /etc/systemd/system/*.wants/cut.service
  state: systemctl is-enabled cut
  after: remove_unit cut; rm -rf /etc/etcd /srv/given/etcd/*
zookeeper:
  needs: zookeeper
  task: "zookeeper: {id: 1, servers: [1=127.0.0.1], data_dir: /srv/given/zookeeper, config: /srv/given/zookeeper/zoo.cfg}"
  moments: processes
  before: disable_unit zookeeper; rm -rf /srv/given/zookeeper/*
  state: unit_state zookeeper; cat /srv/given/zookeeper/zoo.cfg /srv/given/zookeeper/myid; ls -A /srv/given/zookeeper
mesos_master:
  needs: zookeeper mesos
  given: "zookeeper: {id: 1, servers: [1=127.0.0.1], data_dir: /srv/given/zookeeper, config: /srv/given/zookeeper/zoo.cfg}"
  task: "mesos_master: {zk: 'zk://127.0.0.1:2181/mesos', masters: [127.0.0.1], ip: 127.0.0.1, work_dir: /srv/given/mesos/master}"
  moments: processes
  before: disable_unit mesos-master; rm -rf /etc/mesos/master.env /srv/given/mesos/master
  state: unit_state mesos-master
  after: disable_unit mesos-master zookeeper
mesos_agent with a new id:
  needs: zookeeper mesos
  given: >-
    block: [{zookeeper: {id: 1, servers: [1=127.0.0.1], data_dir: /srv/given/zookeeper, config: /srv/given/zookeeper/zoo.cfg}},
    {mesos_master: {zk: 'zk://127.0.0.1:2181/mesos', masters: [127.0.0.1], ip: 127.0.0.1, work_dir: /srv/given/mesos/master}},
    {mesos_agent: {master: 'zk://127.0.0.1:2181/mesos', ip: 127.0.0.1, work_dir: /srv/given/mesos/agent, attributes: {rack: old}, allow_agent_id_change: true}}]
  task: "mesos_agent: {master: 'zk://127.0.0.1:2181/mesos', ip: 127.0.0.1, work_dir: /srv/given/mesos/agent, attributes: {rack: new}, allow_agent_id_change: true}"
  moments: processes
  before: systemctl stop mesos-agent; restore_given /etc/mesos/agent.env /srv/given/mesos/agent; systemctl start mesos-agent; await_agent
  state: unit_state mesos-agent; curl -s 127.0.0.1:5051/flags | grep -o 'rack:[a-z]*'
  after: disable_unit mesos-agent mesos-master zookeeper
calico_ip_pool:
  needs: etcd calico
  task: "calico_ip_pool: {cidr: 192.0.2.0/25, only: true, nat_outgoing: true, etcd_endpoints: ['http://127.0.0.1:2379']}"
  before: calicoctl delete ipPool 192.0.2.0/25; calico_pool 192.0.2.128/25
  state: calicoctl get ipPool -o wide
calico_node:
  needs: etcd calico
  task: "calico_node: {ip: '${ansible_host}', node_image: 'plumb-lab/calico-node:stand-in.2', no_default_ippools: true, etcd_endpoints: ['http://127.0.0.1:2379']}"
  moments: processes
  before: remove_calico
  state: calico_state
  after: remove_calico
calico_node absent:
  needs: etcd calico
  task: "calico_node: {state: absent, etcd_endpoints: ['http://127.0.0.1:2379']}"
  moments: processes
  before: start_calico; ip route add blackhole 192.0.2.64/26 proto bird
  state: calico_state; ip route show proto bird
  after: remove_calico
weave:
  needs: weave
  task: "weave: {ipalloc_range: 192.0.2.0/24, init_peer_count: 1, password: a-long-secret, expose: true}"
  before: weave reset --force
  state: weave_state
  after: weave reset --force
weave absent:
  needs: weave
  task: "weave: {ipalloc_range: 192.0.2.0/24, state: absent}"
  before: weave launch --ipalloc-range 192.0.2.0/24 --ipalloc-init consensus=1
  state: weave_state
  after: weave reset --force
http_proxy:
  needs: npm proxy
  task: "http_proxy: {api: 'http://127.0.0.1:8001', token: cut-token, routes: {/a: 'http://127.0.0.1:1', /b: 'http://127.0.0.1:2'}, exclusive: true}"
  before: >-
    routes /a -X DELETE; routes /b -X DELETE; routes /old -d '{"target": "http://127.0.0.1:3"}'
  state: routes '' | grep -o '"/[a-z]*"\|"http[^"]*"' | sort
npm:
  needs: npm
  task: "npm: {path: /srv/cut, name: cut-app, registry: 'http://127.0.0.1:8099/npm/'}"
  before: echo {} >package.json
npm absent:
  needs: npm
  task: "npm: {path: /srv/cut, name: cut-app, state: absent, registry: 'http://127.0.0.1:8099/npm/'}"
  before: cp -a /srv/given/npm/installed/. .
rpm_key:
  needs: rpm
  task: "rpm_key: {key: /srv/given/rpm/key.asc}"
  before: rpm --erase --allmatches gpg-pubkey
  state: rpm -q gpg-pubkey
package:
  task: "package: {name: cut-app}"
  before: dpkg --purge cut-app cut-lib
  state: dpkg -l 'cut-*' | grep cut-; apt-mark showauto 'cut-*'
  after: dpkg --purge cut-app cut-lib
package with dnf:
  needs: rpm
  task: "dnf: {name: cut-app}"
  before: mv /etc/debian_version /srv/given; rpm --erase --nodeps --allmatches cut-app; rpm --erase --allmatches cut-lib; rm -rf /opt/cut-*
  state: rpm -qa 'cut-*' | sort
  after: mv /srv/given/debian_version /etc; rpm --erase cut-app cut-lib
yum_repository:
  task: "yum_repository: {name: cut, description: cut, baseurl: 'file:///srv/given', reposdir: /srv/cut, mode: '0600'}"
dpkg_selections:
  task: "dpkg_selections: {name: zip, selection: hold}"
  before: echo zip install | dpkg --set-selections
  state: dpkg --get-selections zip; ls /var/lib/dpkg/updates
  after: echo zip install | dpkg --set-selections
snap:
  needs: snap
  task: "snap: {name: [cut-a, cut-b], state: absent}"
  before: systemctl start snapd.socket snapd; snap install --dangerous /srv/given/snap/cut-a.snap /srv/given/snap/cut-b.snap
  state: snap list; snap changes | grep cut- | grep -vw Done
  after: systemctl stop snapd.socket snapd
parted:
  needs: disks
  task: "parted: {device: /srv/cut/disk, label: gpt, number: 1, state: present, name: data, flags: [lvm]}"
  before: truncate -s 10M disk
  state: parted -sm disk print
  random: /srv/cut/disk
filesystem ext4:
  needs: disks
  task: "filesystem: {dev: /srv/cut/disk, fstype: ext4}"
  before: truncate -s 100M disk
  state: e2fsck -fn disk
  random: /srv/cut/disk
filesystem xfs:
  needs: disks
  task: "filesystem: {dev: /srv/cut/disk, fstype: xfs}"
  before: truncate -s 300M disk
  state: xfs_repair -n disk >/dev/null 2>&1; echo $?
  random: /srv/cut/disk
filesystem resized:
  needs: disks
  task: "filesystem: {dev: /srv/cut/disk, fstype: ext4, resizefs: true}"
  before: mkfs.ext4 -d /srv/given/tree disk 20M; truncate -s 2G disk
  state: e2fsck -fn disk; echo $?
  random: /srv/cut/disk
lvg:
  needs: disks
  task: "lvg: {vg: cut, pvs: [/srv/given/a.device, /srv/given/b.device]}"
  before: empty_devices
  state: lvm_state
  random: /etc/lvm/backup
  after: detach_devices
lvol:
  needs: disks
  task: "lvol: {vg: cut, lv: web, size: 8m, active: false, opts: -Zn}"
  before: empty_devices; vgcreate cut "$(readlink /srv/given/a.device)"
  state: lvm_state
  random: /etc/lvm/backup
  after: detach_devices
lvol with its file system:
  task: "lvol: {vg: cut, lv: web, size: 16m, resizefs: true}"
  skip: An active volume needs the device mapper, and lab hosts have no /dev/mapper/control.
seport:
  needs: selinux
  task: "seport: {ports: [8481, 8482], proto: tcp, setype: cut_port_t, reload: false, ignore_selinux_state: true}"
  before: restore_policy
  state: policy_state
sefcontext:
  needs: selinux
  task: "sefcontext: {target: /srv/cut, setype: cut_file_t, reload: false, ignore_selinux_state: true}"
  before: restore_policy
  state: policy_state
seboolean:
  needs: selinux
  task: "seboolean: {name: cut, state: true, ignore_selinux_state: true}"
  before: restore_policy
  state: policy_state
selinux:
  needs: selinux
  task: "selinux: {state: permissive, policy: cut, configfile: /srv/cut/config}"
  before: echo SELINUX=disabled >config
seboolean in the kernel:
  task: "seboolean: {name: cut, state: true, persistent: true}"
  skip: setsebool needs a loaded policy, and lab hosts share the kernel of the control machine.
selinux in the kernel:
  task: "selinux: {state: enforcing, policy: cut}"
  skip: setenforce needs a loaded policy, and lab hosts share the kernel of the control machine.
modprobe:
  task: "modprobe: {name: bonding, params: miimon=123, persistent: present}"
  skip: It loads a kernel module, and lab hosts share the kernel of the control machine.
iptables:
  task: "iptables: {chain: cut, chain_management: true, source: 192.0.2.1, jump: DROP}"
  before: iptables -F cut; iptables -X cut
  state: iptables -S cut
  after: iptables -F cut; iptables -X cut
ufw:
  needs: ufw
  task: "ufw: {rule: allow, port: '8481', proto: tcp, policy: allow, direction: incoming, logging: 'off'}"
  before: restore_ufw
  state: ufw_state
  after: ufw disable
ufw disabled:
  needs: ufw
  task: "ufw: {state: disabled}"
  before: restore_ufw
  state: ufw_state
ufw enabled:
  needs: ufw
  task: "ufw: {state: enabled}"
  moments: processes
  before: restore_ufw; ufw disable
  state: ufw_state
  after: ufw disable
firewalld:
  needs: firewalld
  task: "firewalld: {port: 8481/tcp, state: enabled, permanent: true, immediate: true}"
  before: systemctl start firewalld; firewall-cmd --remove-port 8481/tcp; firewall-cmd --permanent --remove-port 8481/tcp
  state: firewall-cmd --list-ports
  random: public.xml.old
  after: systemctl stop firewalld
apache2_module:
  needs: apache
  task: "apache2_module: {name: proxy_balancer}"
  before: rm -f /etc/apache2/mods-enabled/proxy* /etc/apache2/mods-enabled/slotmem* /var/lib/apache2/module/*/proxy* /var/lib/apache2/module/*/slotmem*
  state: ls /var/lib/apache2/module/enabled_by_admin
supervisorctl:
  needs: supervisor
  task: "supervisorctl: {name: cut, state: absent, stop_before_removing: true}"
  before: systemctl start supervisor; until supervisorctl update; do sleep 0.2; done
  state: supervisorctl status
  after: systemctl stop supervisor
postgresql_schema:
  task: "{postgresql_schema: {name: cut, owner: pg_monitor, comment: text}, become: true, become_user: postgres}"
  before: pg -c 'DROP SCHEMA IF EXISTS cut'
  state: pg -c '\dn+ cut'
postgresql_ext:
  task: "{postgresql_ext: {name: citext, db: postgres, comment: text}, become: true, become_user: postgres}"
  before: pg -c 'DROP EXTENSION IF EXISTS citext'
  state: pg -c '\dx citext'
mysql_replication:
  task: "mysql_replication: {mode: changeprimary, primary_host: 127.0.0.1, primary_user: cut, primary_password: secret}"
  before: mysql -e 'RESET SLAVE ALL'
  state: mysql -e 'SHOW SLAVE STATUS\G' | grep 'Master_Host\|Master_User'
  after: mysql -e 'RESET SLAVE ALL'
cronvar:
  task: "cronvar: {name: CUT, value: text}"
  before: crontab -r || true
  state: crontab -l
  random: crontabs
capabilities:
  task: "capabilities: {path: /srv/cut/file, capability: cap_net_raw+ep}"
  before: cp /bin/true file
  state: getcap file
git_config:
  task: "git_config: {name: cut.key, value: text, scope: file, file: /srv/cut/file}"
htpasswd:
  task: "htpasswd: {path: /srv/cut/file, name: cut, password: secret, owner: deploy, mode: '0600'}"
  state: grep -c ^cut file
  random: /srv/cut/file
known_hosts:
  task: "known_hosts: {path: /srv/cut/file, name: cut, key: cut ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIOMqqnkVzrm0SdG6UOoqKLsabgH5C9okWi0dh2l9GKJl}"
blockinfile:
  task: "blockinfile: {path: /srv/cut/a/file, block: text, create: true, owner: deploy, mode: '0600'}"
replace:
  task: "replace: {path: /srv/cut/file, regexp: old, replace: new, owner: deploy, mode: '0600'}"
  before: echo old >file
ini_file:
  task: "ini_file: {path: /srv/cut/a/file, section: a, option: b, value: c, owner: deploy, mode: '0600'}"
xml:
  task: "xml: {path: /srv/cut/file, xpath: /a/b, value: text}"
  before: echo '<a/>' >file
pam_limits:
  task: "pam_limits: {dest: /srv/cut/file, domain: cut, limit_type: soft, limit_item: nofile, value: '100'}"
  before: touch file
pamd:
  task: "pamd: {path: /srv/cut, name: file, type: auth, control: required, module_path: pam_deny.so, new_control: requisite}"
  before: echo auth required pam_deny.so >file
