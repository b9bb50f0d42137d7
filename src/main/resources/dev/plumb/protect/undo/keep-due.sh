# title: list the services, and keep the list
# usage: RUN.PROJECT.HOST COMMAND... <FIRST LINES
# Prints what the command prints. Root also keeps the packet filter of a host that it reaches by SSH.
# include packet-filter.sh
# include engine/drift/record-directory.sh
# The answer to an earlier request may have been lost.
if [ -O "$d/undo" ] && [ -f "$d/undo/$1/due" ]; then tail -n +5 "$d/undo/$1/due"; exit 0; fi
list=$(shift && "$@" </dev/null)
printf '%s\n' "$list"
(
# include undo-directory.sh
{ cat && printf '%s\n' "$list"; } >"$log_dir/due.new" && mv -f "$log_dir/due.new" "$log_dir/due"
if [ "$d" = /var/lib/plumb ] && [ "${SSH_CONNECTION-}" ]; then
  for program in nft iptables ip6tables; do
    filter_rules $program >"$log_dir/due.$program" || rm -f "$log_dir/due.$program"
  done
  if [ -e /etc/ufw/ufw.conf ] && grep -q ^ENABLED=yes /etc/ufw/ufw.conf; then
    tar -C / --exclude '*.rules.[0-9]*' --exclude applications.d -cf "$log_dir/due.ufw" etc/ufw etc/default/ufw || rm -f "$log_dir/due.ufw"
  fi
fi
) 2>/dev/null
exit 0
