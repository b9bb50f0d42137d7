# lock RUN HOLDER [HOST LEASE] runs in the loop itself, which keeps the file open as descriptor 9.
# Status: 0 locked, 75 another run has the lock, 76 locked but probed states are outdated, 77 the lease is lost.
#
# The file holds the holder's process id, its run, the run before, and a description. Only its
# user can open it: a user who can open a file can lock it.
#
# The exclusive lock is held only while the file is written. Then all shells of the run share the
# lock, as two names of the inventory may be one machine. A request for a shared lock therefore
# waits only for a moment, and the file then names the holder.
#
# Probed states are outdated if another run had the lock since then. A shell that started after
# the first answers ("late") cannot detect that, unless its own run had the lock.
#
# A run with leases also leaves the number of its lease. A run with a smaller one has lost its
# lease and does not know it yet.
#
# Without flock(1) the holder is the process that the file names, as long as it runs.

# runs after loop.sh
lock() {
  _run=
  if [ "$_held" ]; then read -r _pid _run _word <"$_lock"; [ "$_run" != "$1" ] || return 0; fi
  [ -O "$_lock" ] && [ -w "$_lock" ] || ( umask 077; mkdir -p "${_lock%/*}" && true >>"$_lock" ) || return 0
  exec 9<>"$_lock"
  command -v flock >/dev/null || flock() {
    case $1 in
      -x)
        mkdir "$_lock.new" || return 1
        read -r _pid _run _word <"$_lock"
        if [ -z "$_pid" ] || ! kill -s 0 "$_pid"; then
          [ "$_run" = "$_name" ] || return 0
          # The run has connected again.
          echo "$$ $_run $_word" >"$_lock"
        fi
        rmdir "$_lock.new"
        return 1 ;;
      *) [ ! "$_mine" ] || rmdir "$_lock.new" ;;
    esac
  }
  _mine= _name=$1
  if flock -x -n 9 9>&9; then
    _run=
    read -r _pid _run _word <"$_lock"
    if [ "$_run" != "$1" ]; then
      _mine=yes
      # A full disk must not prevent the change that frees it. The next change tries again.
      echo "$$ $1 ${_run:--} $2" >"$_lock" || { flock -u 9 9>&9; exec 9>&-; return 0; }
    fi
  fi
  flock -s 9 9>&9
  read -r _pid _run _before _holder <"$_lock"
  if [ "$_run" != "$1" ]; then
    _held=
    exec 9>&-
    # The parent of a shell without a connection is init; those of sudo and su are skipped.
    _name="(su)"
    while case $_name in "(su"*) ;; *) false ;; esac; do
      read -r _word _word _word _pid _word <"/proc/$_pid/stat" || break
      read -r _word _name _word <"/proc/$_pid/stat"
    done
    [ "$_pid" != 1 ] || _holder="$_holder (its connection is lost, but its last command still runs)"
    echo "$_run $_holder"
    return 75
  fi
  if [ "$3" ]; then
    _word=
    [ ! -e "$_lock.$3" ] || read -r _word <"$_lock.$3"
    if [ "${_word:-0}" -gt "$4" ]; then
      _held=
      exec 9>&-
      return 77
    fi
    echo "$4" >"$_lock.$3"
  fi
  _held=yes
  case $_seen in
    "$1" | "$1+") [ "$_mine" ] || return 0 ;;
    "$_before") [ "$_late" ] || return 0 ;;
  esac
  return 76
}
