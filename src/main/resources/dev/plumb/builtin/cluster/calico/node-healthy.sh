# title: calico-node is complete:

# include process-stays.sh
for wanted in "$@"; do
  case $wanted in
    calico | calico-ipam) grep -q " /run/docker/plugins/$wanted.sock\$" /proc/net/unix ;;
    calico-felix) stays calico-felix ;;
    *) cat /proc/[0-9]*/comm 2>/dev/null | grep -qx "$wanted" ;;
  esac || { echo "$wanted is missing or does not keep running; the log of calico-node ends with:"; docker logs --tail 15 calico-node 2>&1; break; }
  wanted=
done
test -n "$wanted" || exit 0
# Each process logs to a separate file.
case $wanted in calico | calico-ipam) wanted=libnetwork ;; calico-felix) wanted=felix ;; esac
tail -n 5 "$LOG_DIR/$wanted"*/current 2>/dev/null
exit 1
