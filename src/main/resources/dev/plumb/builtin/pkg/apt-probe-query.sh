# dpkg-query sorts its output and reports missing packages on standard error, so it cannot be
# merged as it is. The script puts its output into the order of the arguments. Status 1 means
# that some package is unknown.

nl='
'
tab='	'
out=$(dpkg-query --show --showformat='${Package}\t${db:Status-Abbrev}\t${Version}\n' -- "$@" 2>&1)
s=$?
if [ "$s" -gt 1 ]; then printf '%s\n' "$out" >&2; exit "$s"; fi
out=$nl$out$nl
for p; do
  k=$nl${p%%:*}$tab
  r="un $tab"
  case $out in *"$k"*) r=${out#*"$k"}; r=${r%%"$nl"*} ;; esac
  # dpkg also lists packages that others only mention.
  case $r in ?n*)
    if [ -z "$provided" ]; then
      provided=,$(dpkg-query --show --showformat='${db:Status-Abbrev},${Provides}\n' \
        | sed -n 's/^.i //; s/ ([^)]*)//g; s/ //g; s/^,..*/&,/p')
    fi
    k=,${p%%:*},
    case $provided in
      *"$k"*) r="up $tab" ;;
      *) SEARCH ;;
    esac ;;
  esac
  printf '%s\t%s\000' "$r" "$p"
done
