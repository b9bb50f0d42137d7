# title: stop watching the way in
# usage: WATCH [moved]
# Prints what the host has restored. With "moved", it ends only a watch whose address is gone.
# include way-in-end.sh
watch=/run/plumb-way-in.$1
read -r address _ sshd 2>/dev/null <"$watch/endpoint" || exit 1
if [ "${2-}" ]; then
  present=$(PATH=$PATH:/usr/sbin:/sbin ip -o address show to "$address") && [ -z "$present" ] || exit 1
  # sshd never learns that this connection has ended, and its shell holds the lock.
  ! grep -qs 'sshd\|dropbear' "/proc/$sshd/comm" || kill "$sshd"
fi
end_watch "$watch"
