exists() {
  [ -e "$1" ] || [ -L "$1" ] && return 0
  e=$(LC_ALL=C LANG=C stat -- "$1" 2>&1) && return 0
  case ${e%" (os error "[0-9]*")"} in
    *': No such file or directory') return 1 ;;
    *': Not a directory') return 1 ;;
  esac
  printf '%s\n' "$e" >&2
  exit 2
}
is_file() {
  exists "$1" || return 1
  [ -f "$1" ] || { printf '%s is not a regular file
' "$1" >&2; exit 2; }
}
