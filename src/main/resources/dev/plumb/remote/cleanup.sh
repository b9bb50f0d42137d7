# at_exit TEXT            runs TEXT when the shell ends, before what was given earlier. A subshell that
#                         calls it must first empty "$_exit".
# temporary [DIRECTORY]   sets "$_tmp" to a new private directory that ends with the shell; once per shell
#
# A signal runs the texts itself: it may arrive while the shell exits. Further signals are then ignored.
# mksh would exit with the status of the trap for EXIT.

unset _exit _tmp
leave() { trap '' HUP INT TERM PIPE; eval "$_exit"; _exit=; }
at_exit() {
  _exit="$1; $_exit"
  # shellcheck disable=SC2154 # set by the trap itself
  trap '_status=$?; leave; exit $_status' EXIT
  trap 'trap - EXIT; leave; exit 129' HUP
  trap 'trap - EXIT; leave; exit 130' INT
  trap 'trap - EXIT; leave; exit 141' PIPE
  trap 'trap - EXIT; leave; exit 143' TERM
}
temporary() {
  _tmp=
  at_exit '[ -z "$_tmp" ] || rm -rf -- "$_tmp"'
  set -- "${1:-${TMPDIR:-/tmp}}"
  _tmp=$(name_in "$1" 2>/dev/null) && _tmp=$(mktemp -d "$_tmp")
}
name_in() {
  set +f
  unset IFS _init _boot
# include sweep.sh
  sweep "$1"
  printf %s "$1/$_own-XXXXXXXXXX"
}
