# title: files of systemd-sysctl

[ -x /usr/lib/systemd/systemd-sysctl ] || [ -x /lib/systemd/systemd-sysctl ] || exit 0
printf 'systemd\0'
for directory in /etc/sysctl.d /run/sysctl.d /usr/local/lib/sysctl.d /usr/lib/sysctl.d /lib/sysctl.d; do
  [ ! -d $directory ] || [ -r $directory ] || { echo "$directory: Permission denied" >&2; exit 2; }
  for file in "$directory"/*.conf; do
    [ -e "$file" ] || [ -L "$file" ] || continue
    own=
    if [ "$file" -ef "$1" ] || { [ -L "$file" ] && [ "$(readlink -f -- "$file")" = "$1" ]; }; then own=yes; fi
    printf '%s\0%s\0' "$file" "$own"
    [ ! -f "$file" ] || cat -- "$file" || exit 2
    printf '\0'
  done
done
