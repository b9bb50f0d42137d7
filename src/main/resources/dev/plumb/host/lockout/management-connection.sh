# title: the connection of this run
# sshd passes its origin to each process, and plumb's shells pass it on to other users. Where somebody
# else became another user on the way, its parents know.

c=$SSH_CONNECTION
p=$$
while [ -z "$c" ] && [ "${p:-1}" -gt 1 ]; do
  c=$(tr '\0' '\n' <"/proc/$p/environ" 2>/dev/null | sed -n 's/^SSH_CONNECTION=//p')
  p=$(sed -n 's/^PPid:[^0-9]*//p' "/proc/$p/status" 2>/dev/null)
done
printf '%s\n' "$c"
[ "$1" = way ] && [ -n "$c" ] || exit 0
ip -o route get "${c%% *}"
ip neigh show
exit 0
