# title: links out of
# Arguments: a directory, and the owner, the group and the octal mode, each of which can be empty.
# Prints a path outside the directory that a link in it leads to, and that lacks one of these.

top=$(readlink -f -- "$1") || exit
owner=$2 group=$3 mode=$4
set -- -false
[ -z "$owner" ] || set -- "$@" -o ! -user "$owner"
[ -z "$group" ] || set -- "$@" -o ! -group "$group"
[ -z "$mode" ] || set -- "$@" -o ! -perm "$mode"
find "$top" -type l -exec readlink -e -- {} + | while IFS= read -r target; do
  case $target in
    "$top" | "$top"/*) ;;
    /*) find "$target" -xdev ! -type l \( "$@" \) -print -quit 2>/dev/null | grep . && break ;;
  esac
done
exit 0
