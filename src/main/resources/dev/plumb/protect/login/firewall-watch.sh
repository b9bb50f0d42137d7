# usage: TRIAL ADMITS_SCRIPT RESTORE_SCRIPT
# Waits for the end of a run's connection, or for a shutdown. Unless the run has ended the trial by then, it restores
# a firewall that blocks sshd, and leaves a note for the run, which may connect again.
trial=/run/$1 note=/var/lib/plumb/$1 admits=$2 restore=$3
port=${SSH_CONNECTION##* } client_port=${SSH_CONNECTION#* }
# has_socket CLIENT_PORT STATE
has_socket() { grep -qs "$(printf ':%04X [0-9A-F]*:%04X %s ' "$port" "$1" "$2")" /proc/net/tcp /proc/net/tcp6; }
admits_one() {
  for each; do SSH_CONNECTION="${SSH_CONNECTION% *} $each" /bin/sh -c "$admits" && return; done
}
ending=
trap ending=yes INT TERM
trap '' HUP
# A reboot can begin some seconds after the connection has ended.
missed=0
while [ $missed -lt 10 ] && [ -z "$ending" ] && [ -e "$trial" ]; do
  sleep 1
  if has_socket "${client_port%% *}" 01; then missed=0; else missed=$((missed + 1)); fi
done
trap '' INT TERM
exec <"$trial"
rm "$trial" || exit
# sshd needs this directory, which a shutdown removes.
mkdir -p /run/sshd
ports=$(sshd -T | sed -n 's/^[Ll]isten[Aa]ddress .*:\([0-9]*\).*/\1/p')
# shellcheck disable=SC2086 # a list of numbers
if admits_one ${ports:-$port}; then
  # Until sshd restarts, only the old port counts.
  if [ "$ending" ] || ! has_socket 0 0A || admits_one "$port"; then exit; fi
  for each in $ports; do (port=$each && has_socket 0 0A && admits_one "$port") && exit; done
fi
mkdir -p "${note%/*}" && true >"$note"
logger -t plumb 'A run has ended while the firewall blocked SSH. Restoring its former settings.'
exec /bin/sh -c "$restore"
