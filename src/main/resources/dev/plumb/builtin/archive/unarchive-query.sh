# title: unpacked archive
# Arguments: destination, "creates", digest of the archive or its path, options, whether to list.

# include unarchive-functions.sh
unfinished "$1" "$2" "$4" || exit 2
if [ "$2" ] && [ ! -e "$moving" ] && exists "$2"; then echo CREATED; exit 0; fi
exists "$1" && [ -d "$1" ] || { echo NO_DIRECTORY; exit 0; }
d=$3
case $d in /*)
  is_file "$d" || { echo NO_ARCHIVE; exit 0; }
  d=$(sha256sum -- "$3") || exit 2
  d=${d%% *} ;;
esac
list "$1" "$d" "$4" || exit 2
format=1 sealed=
[ ! -e "$l.format" ] || read -r format sealed <"$l.format" || sealed=cut
case $sealed:$format in cut:* | *:1) ;; *)
  echo "$l has the format $format, but this plumb reads the format 1. Upgrade plumb." >&2
  exit 2 ;;
esac
intact() {
  if [ -e "$l.format" ]; then
    [ "$(seal)" = "$format $sealed" ] || return
  elif [ ! -s "$l" ]; then
    # Without a digest, an empty list is whole only if the archive has no regular file.
    [ -s "$l.names" ] || return
    while IFS= read -r n; do [ -d "./$n" ] || [ -h "./$n" ] || return; done <"$l.names"
  fi
  [ ! -s "$l" ] || sha256sum -c --status -- "$l" || return
  [ ! -s "$l.others" ] || xargs -0 stat -c %i -- <"$l.others"
} >/dev/null 2>&1
if [ ! -e "$moving" ] && exists "$l" && cd -- "$1" && intact && { [ -z "$5" ] || exists "$l.names"; }; then
  echo SAME
  [ -z "$5" ] || cat -- "$l.names"
elif [ "$d" = "$3" ] || tar -tf "$3" >/dev/null 2>&1 || unzip -Z1 "$3" >/dev/null 2>&1; then
  echo DIFFERENT
else echo UNKNOWN_FORMAT; fi
