# Runs in the view. Its entries are calls of these functions, with their number in "$entry".
entry= staged=
# emit ESCAPED: prints it without a process, whose arguments all users could read. mksh has only print.
if PATH=/dev/null printf '' 2>/dev/null; then emit() { printf %b "$1"; }; else emit() { print -n -- "$1"; }; fi
lacks() { echo "lacks $entry"; }
parent() { [ -d "${1%/*}/" ] || mkdir -p -- "${1%/*}"; }
# permissions PATH MODE OWNER. The owner may be an account that an earlier task would create.
permissions() {
  [ -z "$3" ] || chown -- "$3" "$1"
  [ -z "$2" ] || chmod -- "$2" "$1"
}
directory() { mkdir -p -- "$1" && permissions "$@"; }
remove() { rm -rf -- "$1"; }
symlink() { parent "$1" && remove "$1" && ln -s -- "$2" "$1"; }
# write PATH MODE OWNER FOLLOW ESCAPED
write() {
  [ "$4" = true ] || [ ! -L "$1" ] || remove "$1"
  parent "$1" && emit "$5" >"$1" && permissions "$@"
}
# stage PATH STAGED: fails if there is no such file yet.
stage() {
  staged=$2
  [ -f "$1" ] && cp -p -- "$1" "$2"
}
encoded() { [ ! -s "$1" ] || head -c OUTPUT_LIMIT "$1" | base64 | tr -d '\n'; }
# Prints the missing paths that a validator names: in its message, or else in its command.
absent() {
  set -- /dev/plumb/out /dev/plumb/err
  [ -s "$1" ] || [ -s "$2" ] || set -- /dev/plumb/script
  cat "$@" | head -c OUTPUT_LIMIT | LC_ALL=C tr -c 'A-Za-z0-9_./@+-' '\n' | sed -n 's,[./]*$,,; /^\/[^/]/p' | sort -u | head -n 100 | while read -r path; do
    [ -e "$path" ] || echo "absent $entry $path"
  done
}
# run SECONDS USER SCRIPT INPUT: prints the result of a validator. The script comes from a file, as it may set secrets.
run() {
  emit "$3" >/dev/plumb/script && emit "$4" >/dev/plumb/in || return
  seconds=$1 user=$2
  set --
  if [ "$user" != root ]; then
    if ! group=$(id -g -- "$user") || ! command -v setpriv >/dev/null; then lacks; return; fi
    home=$(getent passwd "$user" | cut -d: -f6)
    set -- setpriv --reuid "$user" --regid "$group" --init-groups env "HOME=$home" "USER=$user" "LOGNAME=$user"
  fi
  # shellcheck disable=SC2016 # for the inner shell
  timeout -s KILL "$seconds" "$@" /bin/sh -c 'cd 2>/dev/null; eval "$(cat <&3)"' 3</dev/plumb/script </dev/plumb/in >/dev/plumb/out 2>/dev/plumb/err
  status=$?
  # In a full view, a validator can fail for no fault of its files.
  [ "$status" = 0 ] || [ "$(stat -f -c %a /)" != 0 ] || status=137
  echo "result $entry $status $(encoded /dev/plumb/out) $(encoded /dev/plumb/err)"
  [ "$status" = 0 ] || absent
  rm -f -- /dev/plumb/out /dev/plumb/err "$staged"
}
# nginx opens its logs for writing, and the overlay would copy each into memory. A truncation copies nothing.
empty_logs() {
  # shellcheck disable=SC2016
  find /var/log -name journal -prune -o -type f -size +256k ! -name '*.gz' -exec sh -c 'for log; do true >"$log"; done' sh {} +
}
# In a chroot, systemctl would ignore its command and succeed.
export SYSTEMD_IGNORE_CHROOT=1 SYSTEMD_OFFLINE=0
echo ready
# shellcheck disable=SC1091
. /dev/plumb/entries 2>/dev/null
exit 0
