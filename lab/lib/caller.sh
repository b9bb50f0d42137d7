# shellcheck shell=bash
# shellcheck disable=SC2154 # common.sh sets them
# A lab that was made with sudo, for the user who has called sudo. Only root can read the lab's own directory.

has_caller() {
  [[ ${SUDO_UID-0} =~ ^[1-9][0-9]*$ ]] && getent passwd "$SUDO_UID" >/dev/null
}

caller_dir() {
  shared_dir_in "$(getent passwd "$SUDO_UID" | cut -d: -f6)"
}

# Root follows no link in another user's home.
as_caller() {
  setpriv --reuid "$SUDO_UID" --regid "$(id -g "$SUDO_UID")" --init-groups "$@"
}

# For a project of one's own: the hosts and their login, without the groups and variables of the cluster.
short_inventory() {
  inventory | sed -n '/^  hosts:/,/ansible_ssh_known_hosts_file/p' | sed '1i web:'
}

give_file() { # NAME, with its text on standard input
  # shellcheck disable=SC2016 # for the caller's shell
  as_caller sh -c 'umask 077 && mkdir -p "$1" && cat >"$1/$2"' sh "$(caller_dir)" "$1"
}

share_with_caller() {
  has_caller || return 0
  local dir text name
  dir=$(caller_dir)
  if ! give_file key <"$key_file"; then
    complain "could not write to $dir, so only root can use this lab"
    return 0
  fi
  give_file known_hosts <"$known_hosts_file"
  echo "$number" | give_file number
  for name in inventory short_inventory; do
    text=$("$name")
    echo "${text//"$lab_dir/"/"$dir/"}" | give_file "${name/short_inventory/hosts}.yml"
  done
  say "without sudo, use $dir/inventory.yml for the cluster, and hosts.yml beside it for a project of your own"
}

unshare_with_caller() {
  ! has_caller || as_caller rm -rf -- "$(caller_dir)"
}
