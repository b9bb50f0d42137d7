# shellcheck shell=bash
# What each transcript can use.

export LC_ALL=C PATH=/opt/scripts:/usr/sbin:/usr/bin:/sbin:/bin
umask 022
cd /mnt || exit

# Prints a command, its output, and its status unless that is 0.
step() {
  printf '$ %s\n' "$1"
  eval "$1" </dev/null 2>&1 || echo "[$?]"
}

# The limit only ends a hang.
await() { # COMMAND...
  local end=$((SECONDS + 90))
  until "$@" &>/dev/null; do
    ((SECONDS < end)) || { echo "never true: $*" && exit 1; }
    sleep 0.1
  done
}

as() { setpriv --reuid "$1" --regid "$(id -g "$1")" --clear-groups "${@:2}"; }

# Prints the mode, the owner and the content of each path.
show() {
  local path
  for path; do { stat -c '%A %U %n' "$path" && [[ -f $path ]] && cat "$path"; } | paste -sd' '; done
}
