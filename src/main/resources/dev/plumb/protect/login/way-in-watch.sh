# usage: PID_OF_SSHD SECONDS
# The run sends a keepalive every five seconds. After SECONDS without a byte and without a new login, this restores the way in.
# It counts its own pauses, so a busy host waits longer. A shutdown ends it.
# include way-in.sh
# include protect/undo/load-rules.sh
# include way-in-restore.sh
trap '' HUP
logins() { cat /proc/[0-9]*/environ | tr '\0' '\n' | grep -F "SSH_CONNECTION=$client " | sort -u; }
is_on_trial() { read -r pid </run/plumb-trial/pid && [ -d "/proc/$pid" ]; }
known=$(logins) latest=$known heard='' quiet=0
while [ $quiet -lt "$2" ]; do
  sleep 2
  [ -e watch ] || exit
  read -r _ bytes <"/proc/$1/io" || bytes=
  if [ "$bytes" ] && [ "$bytes" != "$heard" ]; then
    # The last bytes may be older than a login that has replaced their connection.
    heard=$bytes quiet=0 known=$latest latest=$(logins)
    [ ! -e login ] || rm login
  elif is_on_trial; then
    quiet=0
  else
    quiet=$((quiet + 2))
    if [ $quiet -ge 8 ] || [ -z "$bytes" ]; then
      if [ -e login ] || logins | grep -qvxF -e "$known" -e "SSH_CONNECTION=$SSH_CONNECTION"; then exit; fi
    fi
  fi
done
[ "$(systemctl is-system-running)" != stopping ] && mkdir decided || exit
{ restore_network; restore_filter; restore_sshd; } 3>report
if [ -s report ]; then
  logger -t plumb "A run was lost, and no new login has followed. Restored: $(tr -s '\n ' ' ' <report)"
  # sshd may never learn that the connection has ended, and its shell holds the lock.
  [ -z "$bytes" ] || kill "$1"
fi
mv report restored
