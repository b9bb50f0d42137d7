# title: launch the router with
# The arguments are the command; the password comes on standard input.

weave=$1
shift 2
IFS= read -r WEAVE_PASSWORD
if test -n "$WEAVE_PASSWORD"; then export WEAVE_PASSWORD; else unset WEAVE_PASSWORD; fi
# Otherwise the router reports its version and kernel to Weaveworks, to check for updates.
export CHECKPOINT_DISABLE=1
# Weave 1 takes the name from its bridge, which can have another MAC address after a reboot. Under a new name, a router loses its addresses.
name=$(docker inspect --type container --format '{{json .Args}}' weave 2>/dev/null | sed -n 's/.*"--name","\([0-9a-f:]*\)".*/\1/p')
test -z "$name" || set -- --name "$name" "$@"
if grep -q '^SCRIPT_VERSION *= *"2' "$weave"; then
  # It leaves the stopped containers of Weave 1, which the next boot would start.
  docker rm weaveplugin weaveproxy >/dev/null 2>&1
  # Without Open vSwitch it falls back to a plain bridge, but then refuses that bridge at each further start.
  if test -e /sys/class/net/weave/bridge; then
    test -e /sys/class/net/datapath || export WEAVE_NO_FASTDP=1
  else
    test -d /sys/module/openvswitch || modprobe -q openvswitch 2>/dev/null || export WEAVE_NO_FASTDP=1
  fi
fi
said=$("$weave" launch "$@" 2>&1) && exit 0
status=$?
# dockerd completes the last request of an interrupted launch, perhaps only after the probe.
case $said in *'already in use'* | *'already running'*) sleep 5; "$weave" stop; exec "$weave" launch "$@" ;; esac
printf '%s\n' "$said" >&2
exit "$status"
