# runs after detect.sh
state() {
  if [ "$init" = openrc ]; then out=$(rc-service "$1" status 2>&1); else out=$(service "$1" status 2>&1); fi
  status=$?
  if echo "$out" | grep -qi '^ *usage'; then status=4; fi
  if grep -q '^#!.*openrc-run' "/etc/init.d/$1"; then kind=openrc; else kind=lsb; fi
  case $kind:$status in
    *:0) echo running ;;
    *:3) echo stopped ;;
    lsb:[12]) echo stopped ;;
    *:32) echo crashed ;;
    *) printf 'unknown: %s\n' "$out" ;;
  esac
}
boot() {
  if [ "$init" = openrc ]; then set -- "/etc/runlevels/$2/$1"; else set -- /etc/rc[2-5S].d/S[0-9][0-9]"$1"; fi
  if [ -e "$1" ]; then echo enabled; else echo disabled; fi
}
