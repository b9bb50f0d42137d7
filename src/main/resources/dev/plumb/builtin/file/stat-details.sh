# title: details of
# Arguments: letters for what to print, then paths. Prints one line for each detail, and the path.
# A detail that the host cannot provide is empty, as in Ansible.
wanted=$1
shift
case $wanted in *t*) times=' %.9X %.9Y %.9Z' ;; *) times= ;; esac
for path; do
  target=$path
  case $wanted in *L*) [ ! -L "$path" ] || target=$(readlink -f -- "$path") ;; esac
  if [ -e "$target" ] || [ -L "$target" ]; then
    stat -c "blocks %b %o %t %T$times" -- "$target"
    # file describes a link itself; it opens neither pipes nor devices.
    case $wanted in *m*) echo "mime $(file -b --mime -- "$target")" ;; esac
    case $wanted in *c*) [ ! -e /sys/fs/selinux/enforce ] || stat -c 'context %C' -- "$target" ;; esac
    # Links, special files and many file systems have no attributes; fewer have versions.
    if [ ! -L "$target" ] && { [ -f "$target" ] || [ -d "$target" ]; }; then
      case $wanted in *a*)
        line=$(lsattr -vd -- "$target" || lsattr -d -- "$target")
        echo "attributes ${line%% /*}"
        ;;
      esac
    fi
  fi 2>/dev/null
  printf '%s\0' "$path"
done
