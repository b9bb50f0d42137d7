# title: list the paths of packages in
# usage: PARTS_OF_PATHS
# The parts come one on a line.
parts=$1
select_paths() { grep -ahF -e "$parts" -- "$@"; [ $? -le 1 ] || exit 1; }
set -- /var/lib/dpkg/info/*.list
[ ! -e "$1" ] || select_paths "$@"
[ ! -e /var/lib/dpkg/diversions ] || select_paths /var/lib/dpkg/diversions
# Packages register there the settings that their scripts install.
[ ! -e /var/lib/ucf/registry ] || sed 's/^[^/]*//' /var/lib/ucf/registry
if [ ! -e "$1" ] && command -v rpm >/dev/null; then
  all=$(rpm -qal) || exit
  printf '%s\n' "$all" | select_paths -
fi
[ ! -e /lib/apk/db/installed ] || awk '/^F:/ { folder = "/" substr($0, 3); print folder } /^R:/ { print folder "/" substr($0, 3) }' /lib/apk/db/installed | select_paths -
[ ! -d /var/lib/pacman/local ] || sed 's|^|/|; s|/$||' /var/lib/pacman/local/*/files | select_paths -
exit 0
