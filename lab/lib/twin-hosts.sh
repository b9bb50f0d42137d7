# shellcheck shell=bash
# shellcheck disable=SC2154 # lab/lab sources the other files first
# What makes a twin of a lab host: it gains what a cloud image has, and loses the lab's own settings.

twin_link=eth0

# Facts and packet filters know a link only by its first name, so a project that names the lab's keeps it.
choose_twin_link() {
  local word='(^|[^[:alnum:]])host0([^[:alnum:]]|$)'
  if own_git grep -qIE --untracked "$word" || grep -qsE "$word" "$shared/vars.yml" || [[ ${twin_command[*]} =~ $word ]]; then
    twin_link=host0
    say "the project names host0, so the twins' network interface has that name"
  fi
}

# For the name of a kept state.
twin_recipe() {
  echo "$twin_link"
  cat "$here"/{lib/twin-hosts.sh,twin-logins,make-twin-layer}
}

make_twins() {
  local name ports users index=0 layer
  layer=$base_dir/twin-layer-$(sha256sum <"$here/make-twin-layer" | cut -c1-16)
  make_twin_layer "$layer"
  while IFS=$'\t' read -r name ports _; do
    make_twin "${hosts[index++]}" "$name" "$ports" "$layer"
  done <"$shared/twins"
  start_twins
  index=0
  while IFS=$'\t' read -r _ _ users _; do
    # shellcheck disable=SC2086 # a word for each user
    on_console "${hosts[index]}" sh -s "$(first_login_id "$index")" $users <"$here/twin-logins"
    index=$((index + 1))
  done <"$shared/twins"
}

# The kernel counts a user's processes across all twins and this machine, so each login has a number of its own. These lie
# between the ordinary users and the subordinate ids, and do not move the number that useradd chooses next.
first_login_id() { # INDEX of the twin
  echo $((70000 + (number * most_twins + $1) * 50))
}

# Made once for each base, and removed with it. A twin works without it.
make_twin_layer() { # DIRECTORY
  [[ ! -d $1 ]] || return 0
  (
    flock 7
    [[ ! -d $1 ]] || exit 0
    say "adding the packages of a cloud image: the first time only"
    rm -rf "$1.new"
    if setpriv --pdeathsig KILL unshare --mount --propagation private --pid --fork --kill-child --mount-proc \
      "$here/make-twin-layer" "$base_dir/root" "$1.new" 6>&- 7>&- 9>&- </dev/null >"$1.log" 2>&1; then
      mv "$1.new/upper" "$1"
    else
      complain "that failed, so the twins lack packages such as locales; see $1.log"
    fi
    rm -rf "$1.new"
  ) 7>>"$1.lock"
}

make_twin() { # HOST NAME PORTS LAYER
  local upper=$lab_dir/hosts/$1/upper file
  make_host "$1"
  rm -r "${upper:?}"/{root,home}
  [[ ! -d $4 ]] || copy_contents "$4" "$upper"
  printf '%s\n' "${2//[^A-Za-z0-9.-]/-}" | cut -c1-64 >"$upper/etc/hostname"
  {
    hosts_table | grep localhost
    paste <(cut -f2 "$shared/addresses") <(cut -f4 "$shared/twins")
  } >"$upper/etc/hosts"
  # If this machine's resolver is on its loopback, that of the sources leads to it.
  ! has_sources || [[ -s $upper/etc/resolv.conf ]] || echo "nameserver $gateway" >"$upper/etc/resolv.conf"
  # The first overrides sshd_config, and the second leaves out the examples that roles copy from /usr/share/doc.
  for file in etc/ssh/sshd_config.d/lab.conf etc/dpkg/dpkg.cfg.d/lab; do
    [[ -e $base_dir/root/$file ]] || continue
    mkdir -p "$upper/${file%/*}"
    chmod --reference="$base_dir/root/${file%/*}" "$upper/${file%/*}"
    # An overlay hides the file below such a device.
    mknod "$upper/$file" c 0 0
  done
  give_sshd_options "$upper" "$3"
  [[ $twin_link == host0 ]] || rename_link "$upper"
}

# The key and the ports are options of sshd, which no playbook replaces by accident.
give_sshd_options() { # UPPER PORTS
  local units=usr/lib/systemd/system unit=ssh.service port options='' command
  [[ -f $base_dir/root/$units/$unit || ! -f $base_dir/root/$units/sshd.service ]] || unit=sshd.service
  command=$(sed -n 's/^ExecStart=//p' "$base_dir/root/$units/$unit" 2>/dev/null | tail -n 1) || true
  for port in $2; do
    options+=" -o Port=$port"
  done
  install -D -m 644 "$key_file.pub" "$1/usr/lib/plumb-twin/key.pub"
  install -D -m 644 /dev/stdin "$1/$units/$unit.d/twin.conf" <<UNIT
[Service]
ExecStart=
ExecStart=${command:-/usr/sbin/sshd -D \$SSHD_OPTS}$options -o AuthorizedKeysCommandUser=nobody -o "AuthorizedKeysCommand=/usr/bin/cat /usr/lib/plumb-twin/key.pub"
UNIT
}

# systemd-nspawn names the link host0, at each boot.
rename_link() { # UPPER
  local systemd=$1/usr/lib/systemd unit=plumb-twin-link.service settings=$1/etc/systemd/network/10-host0.network
  sed -i 's/^Name=host0$/Name=host0 eth0/' "$settings"
  # The first file that matches wins. The project's own for eth0 has the real host's address, which would cut the twin off.
  install -D -m 644 "$settings" "$systemd/network/00-0-plumb-twin.network"
  install -D -m 644 /dev/stdin "$systemd/system/$unit" <<'UNIT'
[Unit]
Description=Name the twin's network interface eth0
DefaultDependencies=no
Before=sysinit.target systemd-sysctl.service lab-sysctl.service network-pre.target systemd-networkd.service

[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=-ip link set dev host0 name eth0
ExecStart=-ip link property add dev eth0 altname host0
UNIT
  mkdir -p "$systemd/system/sysinit.target.wants"
  ln -s "../$unit" "$systemd/system/sysinit.target.wants/$unit"
}
