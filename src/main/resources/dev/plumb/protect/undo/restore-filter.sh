# title: load the packet filter from before
# usage: RUN.PROJECT.HOST
# The status is 0 if it has replaced rules. Those of NAT and of forwarding stay.
# include engine/drift/trust.sh
# include packet-filter.sh
# include load-rules.sh
trust "$d/undo" "$d/undo/$1"
status=1
for program in nft iptables ip6tables; do
  saved=$d/undo/$1/due.$program
  { [ -e "$saved" ] && now=$(filter_rules $program) && [ "$now" != "$(cat "$saved")" ]; } || continue
  inbound $program <"$saved" | load_rules $program && status=0
done
exit $status
