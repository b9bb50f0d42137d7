# title: systemctl VERB --
# systemctl succeeds as soon as the process of a simple unit exists.

systemctl VERB -- "$1"; status=$?
type=$(systemctl show --property=Type --value -- "$1")
case $type in
  simple | exec | idle) [ "$status" != 0 ] || sleep 0.2 2>/dev/null || sleep 1 ;;
esac
if [ "$status" = 0 ]; then
  case $type:VERB:$(systemctl is-active -- "$1") in
    oneshot:* | *:active | *:reloading | *:restart:inactive) exit 0 ;;
  esac
  echo "$1 did not keep running after the VERB." >&2
fi
log=$(journalctl --quiet --no-pager --output=cat --lines=12 --unit="$1" 2>/dev/null)
if [ -n "$log" ]; then
  echo 'Its log ends with:' >&2
  printf '%s\n' "$log" >&2
fi
exit 1
