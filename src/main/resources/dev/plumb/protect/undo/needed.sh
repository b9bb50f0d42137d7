# shellcheck disable=SC2154 # undo-directory.sh sets d
# Ends save-before.sh with status 1, and so prevents the change, if a file that a service needs has no copy.
# Any other end has status 0. The status 4 stands for a refusal that has been printed.
# Flags: g the run requires such copies, n the task notifies a handler.
newline='
'
IFS=$newline
# What is not known to be saved.
arguments="$*"
unset IFS
exec 7>&2 2>/dev/null

# Prints the command line, the mapped files and the working directory of each process of a service or container.
used_by_services() {
  own_group=$(cat /proc/self/cgroup)
  set +f
  grep -lE '[.]service(/|$)|/docker[-/]' /proc/[0-9]*/cgroup | while read -r process; do
    [ "$(cat "$process")" != "$own_group" ] || continue
    process=${process%/*}
    tr '\0' '\n' <"$process/cmdline"
    sed -n 's|^[^/]*/|/|p' "$process/maps" | uniq
    echo "cwd $(readlink "$process/cwd")"
  done
}

is_in_use() {
  [ "$in_use" ] || in_use=$(used_by_services; echo .)$newline
  case $in_use in *"$1 "* | *"$1$newline"*) return 0 ;; esac
  above=$1
  while above=${above%/*} && [ "$above" ]; do
    case $in_use in *"cwd $above$newline"*) return 0 ;; esac
  done
  return 1
}

# is_needed FLAGS PATH: also prints the refusal.
is_needed() {
  case $1 in *g*c*) [ -f "$2" ] || return ;; *) return 1 ;; esac
  case $1 in *n*) reason='the task notifies a handler' ;; *) is_in_use "$2" || return; reason='a running service uses it' ;; esac
  printf '%s\n' "$2 is not replaced: $reason, and $d/undo has no room for a copy to return to." \
    'Free some space there, or apply with --no-safe.' >&7
}

conclude() {
  [ $? != 4 ] || exit 1
  set -f
  IFS=$newline
  # shellcheck disable=SC2086 # split on purpose
  set -- $arguments
  unset IFS
  for argument; do ! is_needed "${argument%%/*}" "/${argument#*/}" || exit 1; done
  exit 0
}
in_use=
trap conclude EXIT
