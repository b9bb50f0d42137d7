# title: files of systemd-sysctl

[ -x /usr/lib/systemd/systemd-sysctl ] || [ -x /lib/systemd/systemd-sysctl ] || exit 0
printf 'systemd\0'
for d in /etc/sysctl.d /run/sysctl.d /usr/local/lib/sysctl.d /usr/lib/sysctl.d /lib/sysctl.d; do
  [ ! -d $d ] || [ -r $d ] || { echo "$d: Permission denied" >&2; exit 2; }
  for f in "$d"/*.conf; do
    [ -e "$f" ] || [ -L "$f" ] || continue
    own=
    if [ "$f" -ef "$1" ] || { [ -L "$f" ] && [ "$(readlink -f -- "$f")" = "$1" ]; }; then own=yes; fi
    printf '%s\0%s\0' "$f" "$own"
    [ ! -f "$f" ] || cat -- "$f" || exit 2
    printf '\0'
  done
done
