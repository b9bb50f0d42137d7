# title: successors:
# usage: --system|--user look|holdings|reset-failed|start|stop PATH_OR_UNIT...
# A look prints a line for each missing path, and for each unit its name and properties.
# include unit-holdings.sh
scope=$1 action=$2
shift 2
if [ "$scope" = --user ]; then
  [ -O "$XDG_RUNTIME_DIR" ] || { XDG_RUNTIME_DIR=/run/user/$(id -u); unset DBUS_SESSION_BUS_ADDRESS; }
  export XDG_RUNTIME_DIR
fi
for each; do
  case $action:$each in
    look:/*) [ -e "$each" ] || [ -L "$each" ] || echo absent ;;
    look:*)
      state=$(systemctl show --property=ActiveState -p Result -p NRestarts -p Type -p RemainAfterExit "$scope" -- "$each") || exit
      printf '%s %s\n' "$each" "$(printf %s "$state" | tr '\n' ' ')" ;;
    holdings:*) holdings "$scope" "$each" || exit ;;
    stop:*) systemctl "$scope" stop -- "$each" ;;
    # A unit that has failed too often accepts no start.
    *)
      systemctl "$scope" reset-failed -- "$each"
      [ "$action" != start ] || systemctl "$scope" start -- "$each" ;;
  esac
done
exit 0
