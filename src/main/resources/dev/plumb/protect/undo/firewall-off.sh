# title: is the firewall switched off
# usage: RUN.PROJECT.HOST
# Prints "off" if the packet filter closed ports before the run, and closes none now. Otherwise it prints "on".
# include engine/drift/record-directory.sh
# include packet-filter.sh
# The ban of an address comes and goes, and so does not count.
closes() {
  awk '/^\tchain / { input = 0 } / hook input / { input = 1 }
    / saddr [^!]|[^!] -s | --match-set / { next }
    /^:INPUT DROP|^-A INPUT.* -j (DROP|REJECT)/ || (input && /[ \t](drop|reject)/) { found = 1 }
    END { exit !found }'
}
cat "$d/undo/$1/due.nft" "$d/undo/$1/due.iptables" 2>/dev/null | closes || { echo on; exit 0; }
now=$(filter_rules nft 2>/dev/null && filter_rules iptables) || exit
if printf '%s\n' "$now" | closes; then echo on; else echo off; fi
