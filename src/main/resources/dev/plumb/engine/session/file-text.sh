# title: text for a diff
# Arguments: the largest number of bytes, the path. Prints nothing without a file. Otherwise it prints a line with the
# mode of the file and of each directory above it, then its directory, a NUL and the text.
# A link that another user has planted must not bring a secret into a report.

# include remote/enter.sh
[ -f "$2" ] || exit 0
enter "$2" yes
opened
most=$1 above=${work_dir%/}
set -- /proc/self/fd/3
while [ "$above" ]; do
  set -- "$@" "$above"
  above=${above%/*}
done
stat -L -c %a "$@" 3<&3 && printf '%s\000' "$work_dir" && head -c "$most" <&3
