# copy_access_list FROM TO: BusyBox's cp does not, and that of coreutils 9.7 keeps an inherited one.
copy_access_list() {
  command -v getfacl >/dev/null && access_list=$(getfacl -scnpE -- "$1") || return 0
  [ "$access_list" ] || { setfacl -b -- "$2" 2>/dev/null && chmod "$(stat -L -c %a -- "$1")" -- "$2"; return 0; }
  printf '%s\n' "$access_list" | setfacl --set-file=- -- "$2"
}
