# title: let the host watch its way in
# usage: WATCH SECONDS <WATCHER
# Prints what the host has restored since the last call, and then "armed". Only root can cut the way in, or restore it.
# include way-in.sh
# include way-in-end.sh
case $client in '' | 127.* | ::1) exit 0 ;; esac
[ "$(id -u)" = 0 ] || exit 0
sshd=$$
while read -r title <"/proc/$sshd/comm" && case $title in sshd* | dropbear) false ;; esac; do
  read -r status <"/proc/$sshd/stat"
  status=${status##*) ? } sshd=${status%% *}
done 2>/dev/null
read -r _ <"/proc/$sshd/io" 2>/dev/null || { echo 'It does not show what sshd receives.' >&2; exit 1; }
umask 077
watch=/run/plumb-way-in.$1
mkdir "$watch.new" && cd "$watch.new" && cat >watch && echo "$server $port $sshd" >endpoint || { rm -rf "$watch.new"; exit 1; }
# A login shows nothing about files that no handler has loaded yet.
if read -r former 2>/dev/null <"$watch/endpoint" && [ "${former% *}" = "$server $port" ] && [ ! -e "$watch/decided" ]; then
  cp -a "$watch/files" files
else
  present=
  for path in $network_files $filter_files $sshd_files; do [ ! -e "/$path" ] || present="$present $path"; done
  # shellcheck disable=SC2086 # a list of paths
  mkdir files && { [ -z "$present" ] || (cd / && exec cp -a --parents $present "$watch.new/files"); }
fi || { rm -rf "$watch.new"; exit 1; }
if way >network; then
  ip $family -o address show dev "$device" >addresses
  ip $family -o route show table all >routes
  ip $family rule show >rules
fi
for program in nft iptables ip6tables; do filter_rules $program >dump.$program 2>/dev/null || rm -f dump.$program; done
end_watch "$watch"
# This login also ends the watches of lost runs.
for other in /run/plumb-way-in.*/endpoint; do [ "$other" = "$watch.new/endpoint" ] || : >"${other%/*}/login"; done
mv "$watch.new" "$watch" || exit
setsid /bin/sh watch "$sshd" "$2" </dev/null >/dev/null 2>&1 &
echo armed
