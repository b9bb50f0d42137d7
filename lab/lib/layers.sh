# shellcheck shell=bash
# shellcheck disable=SC2154 # common.sh and base.sh set the variables
# Keeps the disks of hosts as a layer, and makes hosts that start from one.

# The hosts cannot start again afterwards.
keep_disks() { # LAYER HOST...
  local host dir
  shut_down "${@:2}"
  for host in "${@:2}"; do
    dir=$lab_dir/hosts/$host
    mkdir -p "$1/$host"
    mv "$dir"/{upper,docker,containerd} "$1/$host"
    [[ ! -h $dir/state ]] || mv "$dir/state" "$1/$host"
  done
}

# The hosts only read the layer, so nothing of it is copied but the stores of containers, which cannot be on an overlay.
replace_hosts_with() { # LAYER HOST...
  local host dir
  remove_hosts
  for host in "${@:2}"; do
    dir=$lab_dir/hosts/$host
    mkdir -p "$dir"/{upper,work,root,docker}
    echo "${base_dir##*/}" >"$dir/base"
    ln -s "$1/$host/upper" "$dir/state"
    "${store_copier:-copy_contents}" "$1/$host/docker" "$dir/docker"
    link_packages "$cache_dir/apt" "$dir/apt"
  done
}

# Databases must find their files closed.
shut_down() { # HOST...
  local host deadline=$((SECONDS + 120))
  for host; do
    on_console "$host" systemctl poweroff --no-block || true
  done
  for host; do
    while [[ $(host_state "$host") == running ]] && ((SECONDS < deadline)); do
      sleep 0.1
    done
    power_off "$host"
    end_processes "$host"
  done
}

# Without SSH, which a playbook may have closed.
on_console() { # HOST COMMAND...
  local process
  for process in $(cgroup_processes "$1/host"); do
    # Before its first process is systemd, it may still have the root directory of this machine.
    if [[ $(cat "/proc/$process/comm" 2>/dev/null) == systemd ]] && grep -qsE '^NSpid:.*[[:space:]]1$' "/proc/$process/status" &&
      [[ ! /proc/$process/root -ef / ]]; then
      nsenter --target "$process" --mount --pid --net --uts --ipc --root --wd env -i PATH=/usr/sbin:/usr/bin "${@:2}" 6>&- 9>&-
      return
    fi
  done
  return 1
}
