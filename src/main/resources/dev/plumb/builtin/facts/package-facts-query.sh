# title: installed packages
# Arguments: "first" or "all", and the package managers to ask. Prints the name of each before its packages.

list() {
  case $1 in
    apt) [ ! -e /etc/debian_version ] || dpkg-query --show --showformat='${db:Status-Status}\t${Package}\t${Version}\t\t${Architecture}\n' ;;
    rpm) ! command -v rpm >/dev/null || rpm -qa --queryformat 'installed\t%{NAME}\t%{VERSION}\t%{RELEASE}\t%{ARCH}\n' ;;
    apk)
      command -v apk >/dev/null || return 0
      packages=$(apk list --installed) || exit
      printf '%s\n' "$packages" | sed -n 's/^\(.*\)-\([^-]*\)-\(r[0-9]*\) \([^ ]*\) .*/installed\t\1\t\2\t\3\t\4/p' ;;
    pacman)
      command -v pacman >/dev/null || return 0
      packages=$(pacman -Q) || exit
      printf '%s\n' "$packages" | sed 's/^\([^ ]*\) \(.*\)-\([^-]*\)$/installed\t\1\t\2\t\3\t/' ;;
  esac
}
strategy=$1 found=
shift
for manager; do
  listed=$(list "$manager") || exit
  [ "$listed" ] || continue
  printf '%s\n' "$manager" "$listed"
  found=yes
  [ "$strategy" = all ] || break
done
[ "$found" ] || { echo "none of these package managers lists any: $*" >&2; exit 1; }
