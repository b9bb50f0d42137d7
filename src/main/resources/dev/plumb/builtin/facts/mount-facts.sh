# title: file systems
# Arguments: a timeout in seconds, then the tables.

marker() { printf '\036%s\n' "$1"; }
# include mount-details.sh
limit=$1
shift
tables=$#
for table; do
  [ -e "$table" ] || continue
  marker "table $table"
  cat -- "$table" || exit
  while read -r device point _ || [ "$point" ]; do
    case $device:$point in '#'*) ;; *:/*) unescape "$point"; set -- "$@" "$point" ;; esac
  done <"$table"
done
shift "$tables"
mount_details "$limit" "$@"
exit 0
