# title: the rules of table
# Prints the rules and, after a line "=", those of the other packet filter if it may hold any, because packets pass through both. The legacy program runs only if needed, because it creates the legacy tables.

rules=$("$2-save" -t "$1") || exit
printf '%s\n' "$rules"
case $rules in
  *'(nf_tables)'*)
    legacy=
    while read -r table; do [ "$table" != "$1" ] || legacy=yes; done 2>/dev/null <"/proc/net/$3_names"
    [ "$legacy" ] || exit 0
    echo '='
    "$4-legacy-save" -t "$1" 2>/dev/null ;;
  *)
    [ -n "$rules" ] && command -v "$4-nft-save" >/dev/null || exit 0
    echo '='
    "$4-nft-save" -t "$1" 2>/dev/null ;;
esac
exit 0
