# title: the connection of this run
# sshd passes its origin to each process, and plumb's shells pass it on to other users. Where somebody
# else became another user on the way, its parents know.

connection=$SSH_CONNECTION
pid=$$
while [ -z "$connection" ] && [ "${pid:-1}" -gt 1 ]; do
  connection=$(tr '\0' '\n' <"/proc/$pid/environ" 2>/dev/null | sed -n 's/^SSH_CONNECTION=//p')
  pid=$(sed -n 's/^PPid:[^0-9]*//p' "/proc/$pid/status" 2>/dev/null)
done
printf '%s\n' "$connection"
[ "$1" = way ] && [ -n "$connection" ] || exit 0
ip -o route get "${connection%% *}"
ip neigh show
exit 0
