# title: when dpkg is free,
# Repeats a command with its input while dpkg or debconf is locked, as by unattended-upgrades, for up to two minutes.

input=$(cat) end=$(($(date +%s) + 120))
exec 3>&1
while error=$(printf '%s\n' "$input" | "$@" 2>&1 >&3); status=$?; [ $status != 0 ]; do
  # Since dpkg 1.22, the message has the name of the program in place of "another".
  case $error in *'locked by '*' process'*) [ "$(date +%s)" -lt $end ] || break ;; *) break ;; esac
  sleep 1
done
[ -z "$error" ] || printf '%s\n' "$error" >&2
exit $status
