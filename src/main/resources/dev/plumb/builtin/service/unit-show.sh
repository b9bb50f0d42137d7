# Prints the properties "$1" of the unit "$2". With "$3", also whether a unit without a state of its own is enabled.
# shellcheck disable=SC2086,SC2154 # ManagerScope sets $scope to an option or to nothing

case $scope:$2 in
  --global:* | *@.service | *@.socket | *@.timer | *@.path | *@.target)
    # systemd shows neither a template nor a global unit, but knows their files.
    file=$(systemctl $scope is-enabled -- "$2" 2>/dev/null)
    case $file in '' | not-found) echo LoadState=not-found ;; *) printf 'LoadState=loaded\nActiveState=inactive\nUnitFileState=%s\n' "$file" ;; esac
    exit 0 ;;
esac
shown=$(systemctl $scope show --property="$1" -- "$2") || exit
# In a chroot, systemctl shows nothing.
[ "$shown" ] || exit 0
if [ "$3" ]; then
  # systemd caches the state of a unit file, while is-enabled reads the links. The first value counts.
  # A link of a system unit that systemd takes for enabled saves that process.
  linked=
  for link in /etc/systemd/system/*.wants/"$2"; do [ ! -e "$link" ] || linked=yes; done
  case $scope:$linked:$shown in
    :yes:*UnitFileState=enabled*) ;;
    *UnitFileState=enabled* | *UnitFileState=disabled*)
      file=$(systemctl $scope is-enabled -- "$2")
      case $file in enabled | disabled) echo "UnitFileState=$file" ;; esac ;;
  esac
fi
printf '%s\n' "$shown"
script=${2%.service}
if [ -z "$scope" ] && [ -f "/etc/init.d/$script" ] && [ -x "/etc/init.d/$script" ]; then echo InitScript=yes; else script=; fi
[ "$3" ] || exit 0
case $shown in
  *UnitFileState=indirect*)
    # It counts as enabled if a unit of its Also= is. is-enabled lists their links since systemd 238, and links that are other names.
    systemctl $scope is-enabled --full -- "$2" | grep -Eq '[.](wants|requires|upholds)/' && echo OthersEnabled=yes || echo OthersEnabled=no ;;
  *UnitFileState=generated*)
    [ "$script" ] || exit 0
    set -- /etc/rc[2-5].d/S[0-9][0-9]"$script"
    [ -L "$1" ] && echo OthersEnabled=yes || echo OthersEnabled=no ;;
esac
