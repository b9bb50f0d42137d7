# title: the last good values of
# usage: PROJECT.HOST read | PROJECT.HOST add <LINES
# An undo runs what the file has, so nobody else may be able to write it. A failure to add only loses the values.
# include engine/drift/trust.sh
file=$d/values/$1
if [ "$2" = read ]; then
  [ -e "$file" ] || exit 0
  trust "$d/values" "$file"
  exec cat -- "$file"
fi
umask 077
[ -d "$d" ] && mkdir -p "$d/values" && [ -O "$d/values" ] && [ ! -h "$d/values" ] || exit 0
{ cat -- "$file" 2>/dev/null; cat; } | tail -n 500 >"$file.new" && mv -f -- "$file.new" "$file" || rm -f -- "$file.new"
exit 0
