# runs after packet-filter.sh
# Defines "inbound PROGRAM", which passes on the rules that the host's own traffic meets, and "load_rules PROGRAM".
# That replaces only these, so docker keeps the rules that it has added meanwhile.
inbound() {
  if [ "$1" = nft ]; then
    awk '/^table / { own = $3 !~ /^docker/ } own'
    return
  fi
  awk '/^:/ { policy[substr($1, 2)] = $2 }
    $1 == "-A" { rule[++count] = $0; chain[count] = $2; for (at = 3; at < NF; at++) if ($at ~ /^-[jg]$/) target[count] = $(at + 1) }
    END {
      print "*filter"
      for (met = split("INPUT OUTPUT", name); done < met; ) {
        own = name[++done]
        print ":" own, (own in policy ? policy[own] : "ACCEPT"), "[0:0]"
        for (at = 1; at <= count; at++) if (chain[at] == own) {
          rules = rules rule[at] "\n"
          if (policy[target[at]] == "-" && !seen[target[at]]++) name[++met] = target[at]
        }
      }
      printf "-F INPUT\n-F OUTPUT\n%sCOMMIT\n", rules
    }'
}
load_rules() {
  if [ "$1" = nft ]; then
    { filter_rules nft | inbound nft | sed -n 's/^\(table [^{]*\){.*/delete \1/p'; cat; } | nft -f -
  else
    "$1-restore" --noflush
  fi
}
