# trust PATH...: ends the script if another user could have written one of them.
# Only root's group counts as others: a user's own group often has write access.
# include record-directory.sh
trust() {
  user=$(id -u) others=002
  [ "$user" != 0 ] || others=020
  open=$(find "$d/." "$@" -maxdepth 0 '(' -type l -o ! -user "$user" -o -perm -002 -o -perm "-$others" ')') || exit
  [ -z "$open" ] || { echo "Another user can write to $open, so plumb does not act on it. Check it, and correct its owner and mode." >&2; exit 1; }
}
