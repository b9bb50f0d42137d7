# shellcheck shell=bash
# Making, starting and removing the hosts.

# What differs from host to host is written into the upper layer of its overlay before that is mounted for the first time.
make_host() {
  local host=$1 dir=$lab_dir/hosts/$1 new=$lab_dir/hosts/$1.new
  [[ ! -d $dir ]] || return 0
  rm -rf "$new"
  mkdir -p "$new"/{upper,work,root,docker,apt}
  echo "${base_dir##*/}" >"$new/base"
  link_packages "$cache_dir/apt" "$new/apt"
  # Set by lab/layer.
  [[ -z ${PLUMB_LAB_LAYER-} ]] || ln -s "$PLUMB_LAB_LAYER" "$new/state"

  local upper=$new/upper
  mkdir -p "$upper"/etc/{ssh,systemd/network}
  echo "$host" >"$upper/etc/hostname"
  tr -d - </proc/sys/kernel/random/uuid >"$upper/etc/machine-id"
  hosts_table >"$upper/etc/hosts"
  resolver >"$upper/etc/resolv.conf"
  network_unit "$host" >"$upper/etc/systemd/network/10-host0.network"
  cp --preserve=mode "$lab_dir/host-keys/$host"/* "$upper/etc/ssh/"
  has_every_capability || cp -r --preserve=mode "$here/host-files/." "$upper/"
  authorise_key "$upper/root" 0:0
  authorise_key "$upper/home/admin" "$(owner_in_base admin)"
  authorise_key "$upper/home/deploy" "$(owner_in_base deploy)"

  mv "$new" "$dir"
  [[ -z ${PLUMB_LAB_DISK-} ]] || move_to_memory "$dir"
}

# Not with cp: that of uutils changes the mode of what a link leads to, and a host's links lead to files of this machine.
copy_contents() { # FROM TO [OPTION...]
  local options=(--numeric-owner --xattrs '--xattrs-include=*')
  tar -C "$1" "${options[@]}" --sparse --warning=no-file-ignored "${@:3}" -cf - . | tar -C "$2" "${options[@]}" -xpf -
}

# A small disk, which a test can fill without harm to this machine. It outlasts a power-off of the host.
move_to_memory() {
  mv "$1" "$1.new"
  mkdir "$1"
  mount -t tmpfs -o "size=$PLUMB_LAB_DISK,mode=755" plumb-lab "$1" || {
    rmdir "$1"
    fail $exit_usage "PLUMB_LAB_DISK must be a size such as 2g; it is '$PLUMB_LAB_DISK'"
  }
  # Other labs link to the same packages, and tar takes a new link for a change of the file.
  copy_contents "$1.new" "$1" --anchored --exclude=./apt
  cp -r "$1.new/apt" "$1"
  rm -rf "$1.new"
}

release_memory() {
  local dir
  for dir in "$@"; do
    ! mountpoint -q "$dir" || umount --lazy "$dir"
  done
}

# Downloaded packages are kept when a host goes, and given to new ones as hard links. Each host has its own directory of
# them, because apt locks it.
link_packages() {
  mkdir -p "$2"
  # Another system's package can have the same name and version as Debian's.
  [[ $release != image ]] || return 0
  find "$1" -maxdepth 3 -name '*.deb' -exec cp --link --no-clobber --target-directory="$2" {} + 2>/dev/null || true
}

# apt takes a file of the right name and size, so a package from one project's source must not reach other labs.
keep_packages() { # DIRECTORY
  [[ -e $lab_dir/sources/entries ]] || link_packages "$1" "$cache_dir/apt"
}

# A machine that is a container itself may lack one, and then `docker run --privileged` needs help; see host-files.
has_every_capability() {
  local bounds
  bounds=$(awk '/^CapBnd:/ {print $2}' /proc/self/status)
  ((16#$bounds == (1 << ($(</proc/sys/kernel/cap_last_cap) + 1)) - 1))
}

hosts_table() {
  local host
  echo "127.0.0.1 localhost"
  echo "::1 localhost ip6-localhost ip6-loopback"
  for host in "${hosts[@]}"; do
    echo "$(address_of "$host") $host"
  done
}

# The hosts cannot reach a resolver on this machine's loopback; systemd-resolved lists the servers that it forwards to.
resolver() {
  local file
  for file in /etc/resolv.conf /run/systemd/resolve/resolv.conf; do
    if [[ -r $file ]] && grep -qE '^nameserver' "$file" && ! grep -qE '^nameserver[[:space:]]+(127\.|::1)' "$file"; then
      cat "$file"
      return
    fi
  done
  complain "this machine's resolver listens on its loopback only: names other than the hosts' own will not resolve on the hosts"
}

network_unit() {
  cat <<UNIT
[Match]
Name=host0

[Network]
Address=$(address_of "$1")/${network#*/}
Gateway=$gateway
LinkLocalAddressing=no
IPv6AcceptRA=no
UNIT
}

# The home directories exist in the base already; here they need the same owner and mode, which the overlay shows.
authorise_key() {
  local home=$1 owner=$2
  mkdir -p "$home/.ssh"
  cp "$key_file.pub" "$home/.ssh/authorized_keys"
  chmod 600 "$home/.ssh/authorized_keys"
  chmod 700 "$home/.ssh" "$home"
  chown -R "$owner" "$home"
}

make_keys() {
  local host type
  if [[ ! -e $key_file ]]; then
    rm -f "$key_file.new" "$key_file.new.pub"
    ssh-keygen -q -t ed25519 -N '' -C 'plumb lab' -f "$key_file.new"
    mv "$key_file.new.pub" "$key_file.pub"
    mv "$key_file.new" "$key_file"
  fi
  for host in "${hosts[@]}"; do
    [[ ! -d $lab_dir/host-keys/$host ]] || continue
    rm -rf "$lab_dir/host-keys/$host.new"
    mkdir -p "$lab_dir/host-keys/$host.new"
    for type in ed25519 ecdsa rsa; do
      ssh-keygen -q -t "$type" -N '' -C "root@$host" -f "$lab_dir/host-keys/$host.new/ssh_host_${type}_key"
    done
    mv "$lab_dir/host-keys/$host.new" "$lab_dir/host-keys/$host"
  done
  known_hosts | write_file "$known_hosts_file" 600
}

known_hosts() {
  local host file type key
  for file in "$lab_dir/host-keys"/*[0-9]/*.pub; do
    host=$(basename "$(dirname "$file")")
    read -r type key _ <"$file"
    printf '%s,%s %s %s\n' "$host" "$(address_of "$host")" "$type" "$key"
  done
}

# running, stopped (made but without power) or missing
host_state() {
  if [[ ! -d $lab_dir/hosts/$1 ]]; then
    echo missing
  elif supervisor_of "$1" >/dev/null; then
    echo running
  else
    echo stopped
  fi
}

supervisor_of() {
  local pid start boot
  { read -r pid start boot <"$lab_dir/hosts/$1/pid"; } 2>/dev/null || return 1
  [[ $boot == "$(boot_id)" && $(start_time_of "$pid") == "$start" ]] || return 1
  echo "$pid"
}

# A separate session: the host outlives the terminal that `up` was typed in.
start_host() {
  local host=$1
  # Processes that a dead supervisor left behind still hold the host's disk.
  end_processes "$host"
  # The lock stays open in it, on purpose: see run-host.
  setsid "$here/run-host" "$lab_root" "$lab_name" "$host" </dev/null >>"$lab_dir/hosts/$host/log" 2>&1 &
  # On a busy machine, the host is on record only after a while. Until then the host counts as stopped.
  while kill -0 "$!" 2>/dev/null && [[ $(supervisor_of "$host") != "$!" ]]; do
    sleep 0.1
  done
}

wait_for_host() {
  local host=$1 deadline=$((SECONDS + ${boot_patience:-240})) state
  while true; do
    state=$(ssh_to root "$host" systemctl is-system-running --wait 9>&- </dev/null 2>/dev/null) || true
    case $state in
      running) return ;;
      degraded)
        complain "$host is up, but a unit failed on it; see: $lab_command ssh $host systemctl --failed"
        return
        ;;
    esac
    # Otherwise it does not answer yet, or it is shutting down in order to boot again.
    if ((SECONDS >= deadline)) || [[ $(host_state "$host") != running ]]; then
      tail -n 15 "$lab_dir/hosts/$host/log" >&2
      fail $exit_unreachable "$host did not come up; its log is $lab_dir/hosts/$host/log"
    fi
    sleep 0.2
  done
}

need_host() {
  is_host "$1" || fail $exit_usage "there is no host '$1' in the lab; there are: ${hosts[*]}"
}

ssh_command() {
  local user=root host=${1-}
  [[ -n $host ]] || fail $exit_usage "usage: ${0##*/} ssh [USER@]HOST [COMMAND...]"
  shift
  if [[ $host == *@* ]]; then
    user=${host%@*}
    host=${host##*@}
  fi
  need_host "$host"
  if [[ $login_dir == "$lab_dir" ]]; then
    need_root
    [[ $(host_state "$host") == running ]] ||
      fail $exit_unreachable "$host is $(host_state "$host"); start it with: $lab_command up"
  fi
  ssh_to "$user" "$host" "$@"
}

# The traffic stays on this machine, and the default key exchange would take most of a login's time.
ssh_to() {
  local user=$1 host=$2
  shift 2
  ssh -F /dev/null -i "$key_file" -o IdentitiesOnly=yes -o BatchMode=yes -o ConnectTimeout=15 -o LogLevel=ERROR \
    -o StrictHostKeyChecking=yes -o UserKnownHostsFile="$known_hosts_file" -o GlobalKnownHostsFile=/dev/null \
    -o KexAlgorithms=curve25519-sha256 -o HostKeyAlias="$host" -l "$user" "$(address_of "$host")" "$@"
}

power_off() {
  local pid
  if pid=$(supervisor_of "$1"); then
    kill -KILL "$pid" || true
  fi
}

remove_host() {
  power_off "$1"
  end_processes "$1"
  keep_packages "$lab_dir/hosts/$1"
  release_memory "$lab_dir/hosts/$1"
  rm -rf "$lab_dir/hosts/$1"
}

# Powers all hosts off at once and removes them.
remove_hosts() {
  local host
  for host in "${hosts[@]}"; do
    power_off "$host"
  done
  end_processes
  remove_cgroups
  keep_packages "$lab_dir/hosts"
  release_memory "$lab_dir/hosts"/*
  rm -rf "$lab_dir/hosts"
}

# All processes in the control groups of the lab, or of one HOST, are the lab's. Most are ending already, and this only waits.
end_processes() {
  local patience=600 pids pid groups
  while mapfile -t pids < <(cgroup_processes "$@") && ((${#pids[@]})); do
    ((patience-- > 0)) || fail $exit_failed "these processes of the lab do not end: ${pids[*]}"
    for pid in "${pids[@]}"; do
      # The list takes a while on a busy machine, and the id of an ended process may be a stranger's by now.
      groups=''
      { read -r -d '' groups <"/proc/$pid/cgroup"; } 2>/dev/null || true
      [[ $groups != *"/$cgroup/"* ]] || kill -KILL "$pid" 2>/dev/null || true
    done
    sleep 0.05
  done
}
