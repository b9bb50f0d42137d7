exists() {
  [ -e "$1" ] || [ -L "$1" ] && return 0
  stat_error=$(LC_ALL=C LANG=C stat -- "$1" 2>&1) && return 0
  case ${stat_error%" (os error "[0-9]*")"} in
    *': No such file or directory') return 1 ;;
    *': Not a directory') return 1 ;;
  esac
  printf '%s\n' "$stat_error" >&2
  exit 2
}
is_file() {
  exists "$1" || return 1
  [ -f "$1" ] || { printf '%s is not a regular file\n' "$1" >&2; exit 2; }
}
