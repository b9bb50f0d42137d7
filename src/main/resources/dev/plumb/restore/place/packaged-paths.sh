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
# snapd writes the units of each installed snap, and one that mounts each revision.
for image in /var/lib/snapd/snaps/*_*.snap; do
  [ -e "$image" ] || continue
  snap=${image##*/} snap=${snap%_*}
  printf '%s\n' /etc/systemd/system/snap."$snap".* /etc/systemd/user/snap."$snap".* /etc/udev/rules.d/70-snap."$snap".rules
  grep -lsxF -- "What=$image" /etc/systemd/system/*snap-*.mount
done
# cloud-init writes these at the first boot of an instance.
[ ! -e /var/lib/cloud/instance ] || printf '%s\n' /etc/sudoers.d/90-cloud-init-users /etc/ssh/sshd_config.d/50-cloud-init.conf \
  /etc/netplan/50-cloud-init.yaml /etc/network/interfaces.d/50-cloud-init /etc/apt/apt.conf.d/90cloud-init-pipelining
exit 0
