# dpkg-query sorts its output and reports missing packages on standard error, so it cannot be
# merged as it is. The script puts its output into the order of the arguments. Status 1 means
# that some package is unknown.

nl='
'
tab='	'
out=$(dpkg-query --show --showformat='${Package}\t${db:Status-Abbrev}\t${Version}\n' -- "$@" 2>&1)
status=$?
if [ "$status" -gt 1 ]; then printf '%s\n' "$out" >&2; exit "$status"; fi
out=$nl$out$nl
for package; do
  needle=$nl${package%%:*}$tab
  record="un $tab"
  case $out in *"$needle"*) record=${out#*"$needle"}; record=${record%%"$nl"*} ;; esac
  # dpkg also lists packages that others only mention.
  case $record in ?n*)
    if [ -z "$provided" ]; then
      provided=,$(dpkg-query --show --showformat='${db:Status-Abbrev},${Provides}\n' \
        | sed -n 's/^.i //; s/ ([^)]*)//g; s/ //g; s/^,..*/&,/p')
    fi
    needle=,${package%%:*},
    case $provided in
      *"$needle"*) if VIRTUAL; then record="up $tab"; fi ;;
      *) SEARCH ;;
    esac ;;
  esac
  printf '%s\t%s\000' "$record" "$package"
done
