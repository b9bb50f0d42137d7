# title: forget the services that have ended
# Arguments: lines of the file that compare-services.sh writes.
# include engine/drift/record-directory.sh
[ -O "$d/young" ] && [ ! -h "$d/young" ] || exit 0
rest=$(grep -vxF -e "$(printf '%s\n' "$@")" "$d/young")
if [ -n "$rest" ]; then printf '%s\n' "$rest" >"$d/young"; else rm -f "$d/young"; fi
exit 0
