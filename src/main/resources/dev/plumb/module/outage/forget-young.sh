# title: forget the services that have ended
# Arguments: lines of the file that compare-services.sh writes.
# include engine/drift/record-directory.sh
[ -O "$d/young" ] && [ ! -h "$d/young" ] || exit 0
rest=$(grep -vxF -e "$(printf '%s\n' "$@")" "$d/young")
[ -n "$rest" ] || exec rm -f "$d/young"
umask 077 && set -C && printf '%s\n' "$rest" >"$d/young.$$" && mv -f "$d/young.$$" "$d/young" || rm -f "$d/young.$$"
exit 0
