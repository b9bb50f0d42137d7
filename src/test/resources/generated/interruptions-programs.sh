# shellcheck shell=sh
# Programs that only some cases of InterruptionsLabTest need, each with the functions of these cases.

# Runs prepare_NAME for each name, once.
need() {
  for program; do
    [ ! -e "/srv/given/has-$program" ] || continue
    mkdir -p "/srv/given/$program"
    cd "/srv/given/$program" || exit
    "prepare_$program"
    touch "/srv/given/has-$program"
  done
}

# Installs from Debian, whose lists stay apart from those of the cases of apt.
debian() {
  [ -n "$(find /srv/given/lists -name '*Packages*')" ] || debian_apt update
  DEBIAN_FRONTEND=noninteractive debian_apt install -y --no-install-recommends "$@" >/dev/null
}
debian_apt() {
  apt-get -qq -o Dir::Etc::SourceList=/etc/apt/unused/sources.list -o Dir::State::Lists=/srv/given/lists \
    -o Dir::Cache::pkgcache=debian.bin -o Dir::Cache::srcpkgcache=debian-sources.bin "$@"
}

address() { hostname -I | cut -d ' ' -f 1; }

# Restores paths as the task "given" left them. The first call keeps a copy.
restore_given() {
  [ -e /run/cut-given.tar ] || tar -cPf /run/cut-given.tar "$@"
  rm -rf "$@"
  tar -xPf /run/cut-given.tar
}

# ---- systemd

# add_unit NAME COMMAND [LINE]
add_unit() {
  printf '%s\n' '[Unit]' StartLimitIntervalSec=0 '[Service]' Type=exec "ExecStart=$2" "${3-}" Restart=always RestartSec=2s SuccessExitStatus=143 \
    '[Install]' WantedBy=multi-user.target >"/etc/systemd/system/$1.service"
  systemctl daemon-reload
}
disable_unit() { systemctl disable --now "$@"; }
remove_unit() { disable_unit "$1"; rm -f "/etc/systemd/system/$1.service"; systemctl daemon-reload; }
unit_state() { systemctl show --property=ActiveState,NeedDaemonReload "$1"; }

# ---- docker

containers() { docker ps -a --format '{{.Names}} {{.State}}' | sort; }
remove_containers() { docker ps -aq | xargs -r docker rm -f; }

# Restarts dockerd with this daemon.json, or without one.
docker_with() {
  rm -f /etc/docker/daemon.json
  [ -z "$1" ] || echo "$1" >/etc/docker/daemon.json
  systemctl reset-failed docker
  systemctl restart docker
}

prepare_registry() {
  debian docker-registry
  printf '%s\n' 'version: 0.1' 'storage: {filesystem: {rootdirectory: /var/lib/docker-registry}}' 'http: {addr: "127.0.0.1:5000"}' \
    >/etc/docker/registry/config.yml
  systemctl restart docker-registry
  tar -C /srv/given/tree -c . | docker import - 127.0.0.1:5000/cut
  curl -s --retry 20 --retry-connrefused --retry-delay 1 127.0.0.1:5000/v2/
  docker push 127.0.0.1:5000/cut
}

# Debian 12 has no Compose v2. Debian 13's is a program of Go that runs there too.
prepare_compose() {
  echo 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] http://deb.debian.org/debian trixie main' >sources.list
  mkdir -p lists/partial
  set -- -qq -o "Dir::Etc::SourceList=$PWD/sources.list" -o "Dir::State::Lists=$PWD/lists" -o Dir::Cache::pkgcache= -o Dir::Cache::srcpkgcache=
  apt-get "$@" update
  apt-get "$@" download docker-compose
  dpkg-deb -x docker-compose_*.deb .
  install -D usr/libexec/docker/cli-plugins/docker-compose /root/.docker/cli-plugins/docker-compose
  docker compose version
}
compose_file() {
  app="image: cut-base, pull_policy: never, command: /bin/busybox sleep 9999, stop_signal: KILL, environment: {A: $1}"
  printf '%s\n' 'volumes: {data: {}}' "services: {app: {$app, volumes: ['data:/data']}}" >compose.yml
}

# ---- The cluster

# The package's own member is Calico's datastore.
prepare_etcd() {
  debian etcd-server etcd-client
  echo ETCD_ENABLE_V2=true >>/etc/default/etcd
  systemctl restart etcd
  chown etcd .
}
etcd_state() {
  unit_state cut
  ls /srv/given/etcd
  etcdctl --endpoints "$(address):12379" member list | cut -d , -f 2-
  tr '\0' '\n' <"/proc/$(systemctl show --property=MainPID --value cut)/environ" | grep '^ETCD_\|^PLUMB_' | grep -v CLUSTER_STATE
}

prepare_zookeeper() {
  debian libzookeeper-java default-jre-headless
  add_unit zookeeper "java -Xmx64m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -XX:-UsePerfData -cp /usr/share/java/zookeeper.jar \
org.apache.zookeeper.server.quorum.QuorumPeerMain /srv/given/zookeeper/zoo.cfg"
}

prepare_mesos() {
  mkdir -p /etc/mesos
  for role in master agent; do
    add_unit "mesos-$role" "/opt/lab/stand-ins/mesos-$role" "EnvironmentFile=/etc/mesos/$role.env"
  done
}
await_agent() { timeout 60 sh -c 'until curl -s 127.0.0.1:5051/metrics/snapshot | grep "registered\": *1"; do sleep 0.3; done'; }

prepare_calico() {
  install /opt/lab/stand-ins/calicoctl /usr/local/bin
  docker load -i /opt/lab/images/calico-node.tar
}
calico_pool() { echo "{\"apiVersion\": \"v1\", \"kind\": \"ipPool\", \"metadata\": {\"cidr\": \"$1\"}}" | calicoctl apply -f -; }
start_calico() { calicoctl node run --ip="$(address)" --node-image=plumb-lab/calico-node:stand-in.2 --no-default-ippools; }
remove_calico() { docker rm -f calico-node; rm -f /run/docker/plugins/calico*; ip route flush proto bird; calicoctl delete node "$(hostname)"; }
calico_state() { containers; find /run/docker/plugins -name 'calico*' | sort; calicoctl get node; }

prepare_weave() {
  install /opt/lab/stand-ins/weave /usr/local/bin
  docker load -i /opt/lab/images/weave.tar
}
weave_state() { containers; ip -br link | grep -o '^[a-z-]*weave\|^vxlan[0-9-]*' | sort; ip -4 -o address | grep -c ' weave '; }

prepare_proxy() {
  npm install --global --ignore-scripts configurable-http-proxy@5.1.0
  add_unit http-proxy 'configurable-http-proxy --ip=127.0.0.1 --api-ip=127.0.0.1 --api-port=8001' Environment=CONFIGPROXY_AUTH_TOKEN=cut-token
  systemctl start http-proxy
  routes '' --retry 20 --retry-connrefused --retry-delay 1
}
routes() { path=$1; shift; curl -s -H 'Authorization: token cut-token' "$@" "127.0.0.1:8001/api/routes$path"; }

# ---- Packages

# npm comes from its registry, as in the role http_proxy: Debian's needs hundreds of packages. The cases use a registry of files.
prepare_npm() {
  debian nodejs
  curl -fsS -o npm.tgz https://registry.npmjs.org/npm/-/npm-10.8.2.tgz
  echo 'c8c61ba0fa0ab3b5120efd5ba97fdaf0e0b495eef647a97c4413919eda0a878b npm.tgz' | sha256sum -c
  tar -xzf npm.tgz
  ln -sf "$PWD/package/bin/npm-cli.js" /usr/local/bin/npm
  printf '%s\n' audit=false fund=false update-notifier=false prefix=/usr/local >/root/.npmrc
  for name in cut-lib cut-app; do
    mkdir -p "$name.d/package"
    cp -a /srv/given/tree/a "$name.d/package"
    fields="\"name\": \"$name\", \"version\": \"1.0.0\""
    [ $name = cut-lib ] || fields="$fields, \"dependencies\": {\"cut-lib\": \"1\"}"
    echo "{$fields}" >"$name.d/package/package.json"
    tar -C "$name.d" -czf "$name.tgz" package
    dist="\"tarball\": \"http://127.0.0.1:8099/npm/$name.tgz\", \"shasum\": \"$(sha1sum <"$name.tgz" | cut -c 1-40)\""
    echo "{\"name\": \"$name\", \"dist-tags\": {\"latest\": \"1.0.0\"}, \"versions\": {\"1.0.0\": {$fields, \"dist\": {$dist}}}}" >$name
  done
  mkdir -p installed
  npm install --prefix installed --registry http://127.0.0.1:8099/npm/ cut-app
}

# plumb asks for the package rpm to see that the database is readable.
prepare_rpm() {
  debian rpm dnf createrepo-c
  cp /etc/apt/trusted.gpg.d/debian-archive-bookworm-automatic.asc key.asc
  echo '%_dbpath /var/lib/rpm' >/root/.rpmmacros
  for name in rpm cut-lib cut-app; do
    printf '%s\n' "Name: $name" 'Version: 1' 'Release: 1' 'BuildArch: noarch' 'Summary: test' 'License: none' 'AutoReq: no' >spec
    case $name in
      rpm) printf '%s\n' 'Provides: /bin/sh' %description %files ;;
      *)
        [ $name = cut-lib ] || echo 'Requires: cut-lib'
        printf '%s\n' %description %install 'mkdir -p %buildroot/opt' "cp -a /srv/given/tree/a/b %buildroot/opt/$name" \
          %post "sleep 0.1; touch /srv/cut/$name" %files "/opt/$name" ;;
    esac >>spec
    rpmbuild --quiet -bb --define "_rpmdir $PWD" spec
  done
  createrepo_c noarch
  rpm --install --replacepkgs noarch/rpm-*
  mkdir -p /etc/yum.repos.d
  printf '%s\n' '[cut]' name=cut "baseurl=file://$PWD/noarch" gpgcheck=0 >/etc/yum.repos.d/cut.repo
}

# Bases need no other snap, and so no store, whose address is replaced before snapd starts.
prepare_snap() {
  mkdir -p /etc/systemd/system/snapd.service.d
  printf '%s\n' '[Service]' Environment=SNAPPY_FORCE_API_URL=http://127.0.0.1:8099/ Environment=SNAPPY_FORCE_SAS_URL=http://127.0.0.1:8099/ \
    >/etc/systemd/system/snapd.service.d/cut.conf
  debian snapd squashfuse fuse3
  for name in cut-a cut-b; do
    mkdir -p $name/meta
    printf '%s\n' "name: $name" "version: '1'" 'type: base' >$name/meta/snap.yaml
    snap pack --filename=$name.snap $name
  done
}

# ---- Disks

# Volumes stay inactive, and LVM sees no device but those of empty_devices.
prepare_disks() {
  debian parted lvm2 e2fsprogs xfsprogs
  printf '%s\n' 'global { activation = 0 }' 'backup { archive = 0 }' >/etc/lvm/lvmlocal.conf
}

# Provides /srv/given/a.device and b.device: empty loop devices on files.
empty_devices() {
  [ -e /dev/loop-control ] || mknod /dev/loop-control c 10 237
  for name in /srv/given/a /srv/given/b; do
    if [ ! -e $name.device ]; then
      truncate -s 30M $name.disk
      free=$(losetup --find)
      [ -e "$free" ] || mknod "$free" b 7 "${free#/dev/loop}"
      losetup "$free" $name.disk || { rm "$free"; return 1; }
      ln -s "$free" $name.device
    fi
    dd if=/dev/zero of=$name.device bs=1M count=2 conv=fsync
  done
  rm -rf /etc/lvm/backup/* /run/lvm/hints
}
detach_devices() {
  for link in /srv/given/*.device; do
    device=$(readlink "$link") && losetup --detach "$device" && rm "$device" "$link"
  done
}
lvm_state() { pvs -o pv_name,vg_name,pv_size; lvs -o lv_name,lv_size; ls -A /run/lock/lvm; }

# ---- SELinux

# Only a stored policy changes. Debian's takes seconds for each change, so this is the smallest one that semanage accepts.
prepare_selinux() {
  debian policycoreutils-python-utils
  cat >base.cil <<'CIL'
(mls true) (sensitivity s0) (sensitivityorder (s0)) (category c0) (categoryorder (c0)) (sensitivitycategory s0 (c0))
(class file (read)) (class process (transition dyntransition)) (classorder (file process))
(sid kernel) (sidorder (kernel)) (sidcontext kernel (system_u system_r kernel_t ((s0) (s0))))
(user system_u) (role system_r) (role object_r) (userrole system_u system_r) (userrole system_u object_r)
(userlevel system_u (s0)) (userrange system_u ((s0) (s0 (c0)))) (userprefix system_u user) (selinuxuserdefault system_u ((s0) (s0)))
(type kernel_t) (type cut_port_t) (type cut_file_t) (roletype system_r kernel_t) (roletype object_r cut_port_t) (roletype object_r cut_file_t)
(typeattribute port_type) (typeattributeset port_type (cut_port_t))
(typeattribute file_type) (typeattributeset file_type (cut_file_t))
(typeattribute device_node) (typeattributeset device_node (cut_file_t))
(allow kernel_t port_type (file (read))) (allow kernel_t file_type (file (read))) (allow kernel_t device_node (file (read)))
(boolean cut false) (booleanif cut (true (allow kernel_t self (file (read)))))
(portcon tcp 1 (system_u object_r cut_port_t ((s0) (s0)))) (filecon "/" dir (system_u object_r cut_file_t ((s0) (s0))))
CIL
  printf '%s\n' SELINUX=disabled SELINUXTYPE=cut >/etc/selinux/config
  mkdir -p /etc/selinux/cut/policy /etc/selinux/cut/contexts/files /var/lib/selinux/cut
  semodule --noreload --store cut --install base.cil
  tar -cPf policy.tar /etc/selinux/cut /var/lib/selinux/cut
}
restore_policy() { rm -rf /etc/selinux/cut /var/lib/selinux/cut; tar -xPf /srv/given/selinux/policy.tar; }
policy_state() { ls /var/lib/selinux/cut; grep -hv '^#' /var/lib/selinux/cut/active/*.local; }

# ---- Firewalls and daemons

prepare_ufw() {
  debian ufw
  ufw allow 22/tcp
  tar -cPf settings.tar /etc/ufw /etc/default/ufw
}
restore_ufw() { ufw disable; tar -xPf /srv/given/ufw/settings.tar; ufw --force enable; }
ufw_state() {
  timeout 5 sh -c 'while ls -d /run/plumb-trial* >/dev/null 2>&1; do sleep 0.2; done' || echo 'a trial is left'
  for save in iptables-save ip6tables-save; do $save -t filter | grep '^-A ufw\|^:INPUT' | sed 's/ \[.*\]$//' | sort; done
}

# firewalld keeps a backup only of a zone that exists in /etc.
prepare_firewalld() { debian firewalld; disable_unit firewalld; cp /usr/lib/firewalld/zones/public.xml /etc/firewalld/zones; }

prepare_apache() { debian apache2; disable_unit apache2; }

prepare_supervisor() {
  debian supervisor
  printf '%s\n' '[program:cut]' 'command=sleep 9999' startsecs=0 >/etc/supervisor/conf.d/cut.conf
  disable_unit supervisor
}
