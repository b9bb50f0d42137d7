# title: load the packet filter from before
# usage: RUN.PROJECT.HOST
# The status is 0 if it has replaced rules. Those of NAT stay.
# include engine/drift/trust.sh
# include packet-filter.sh
trust "$d/undo" "$d/undo/$1"
status=1
for program in nft iptables ip6tables; do
  saved=$d/undo/$1/due.$program
  { [ -e "$saved" ] && now=$(filter_rules $program) && [ "$now" != "$(cat "$saved")" ]; } || continue
  if [ $program = nft ]; then
    { printf '%s\n' "$now" | sed -n 's/^\(table [^{]*\){.*/delete \1/p'; cat "$saved"; } | nft -f -
  elif [ -s "$saved" ]; then
    $program-restore <"$saved"
  else
    printf '%s\n' '*filter' ':INPUT ACCEPT [0:0]' ':FORWARD ACCEPT [0:0]' ':OUTPUT ACCEPT [0:0]' COMMIT | $program-restore
  fi && status=0
done
exit $status
