# shellcheck shell=bash
# "plumb fleet up --lab": a broker on the first host, and a worker on each of the others.
# shellcheck disable=SC2154 # common.sh sets the variables

fleet() { # JAVA_HOME KEY_OF_THE_SUBMITTER
  (($# == 2)) || fail "$exit_usage" "to start a fleet, run: plumb fleet up --lab"
  "$here/lab" up
  load_number
  local url host trusted=${XDG_CONFIG_HOME:-$HOME/.config}/plumb/fleet.workers
  url=nats://$(address_of "${hosts[0]}")
  say "starting the broker on ${hosts[0]}"
  "$here/lab" ssh "${hosts[0]}" sh -es <<'SCRIPT'
if ! command -v nats-server >/dev/null; then
  apt-get update -qq
  DEBIAN_FRONTEND=noninteractive apt-get install -qq nats-server >/dev/null </dev/null
fi
install -d -o nats -g nats -m 700 /var/lib/nats
echo 'jetstream { store_dir: "/var/lib/nats" }' >/etc/nats-server.conf
systemctl restart nats-server
SCRIPT
  touch "$trusted"
  sed -i "/ of the lab $lab_name\$/d" "$trusted"
  for host in "${hosts[@]:1}"; do
    say "starting a worker on $host"
    install_plumb "$host" "$1"
    start_worker "$host" "$url" "$2" | sed "s/ .*/ $host of the lab $lab_name/" >>"$trusted"
  done
  say "added the keys of the workers to $trusted"
  say "the fleet is up: plumb check playbooks/etcd.yml -i $(inventory_to_use) --fleet $url"
}

# Copies this plumb with its Java runtime, in the layout of the Debian package, and the lab's keys.
install_plumb() { # HOST JAVA_HOME
  local built=$here/..
  [[ ! -f $built/pom.xml ]] || built+=/target
  "$here/lab" ssh "$1" 'systemctl stop plumb-worker 2>/dev/null; rm -rf /usr/lib/plumb' </dev/null
  copy_to "$1" /usr/lib/plumb/runtime -C "$2" --exclude=src.zip bin conf lib release
  (cd "$built" && copy_to "$1" /usr/lib/plumb lib plumb-*.jar -C "$here/.." plumb)
  copy_to "$1" /etc/systemd/system -C "$here/../examples" plumb-worker.service
  copy_to "$1" "$lab_dir" -C "$lab_dir" key known_hosts
}

copy_to() { # HOST DIRECTORY ARGUMENT_OF_TAR...
  tar -ch "${@:3}" | "$here/lab" ssh "$1" "mkdir -p ${2@Q} && tar -x --no-same-owner -C ${2@Q}"
}

# Prints the public key of the worker when it is connected.
start_worker() { # HOST URL KEY_OF_THE_SUBMITTER
  "$here/lab" ssh "$1" sh -es "$2" "$3" <<'SCRIPT'
mkdir -p /etc/plumb
echo "FLEET=$1" >/etc/plumb/worker
echo "$2" >/etc/plumb/submitters
ln -sf /usr/lib/plumb/plumb /usr/bin/plumb
systemctl daemon-reload
systemctl -q enable --now plumb-worker
log="journalctl -q _SYSTEMD_INVOCATION_ID=$(systemctl show -P InvocationID plumb-worker)"
until $log | grep -q 'working for zone'; do
  systemctl -q is-active plumb-worker || { $log >&2; exit 4; }
  sleep 1
done
cat ~/.config/plumb/worker.key.pub
SCRIPT
}
