# title: packages
# Each manager has itself installed: if it reports otherwise, it cannot read its database.

state=$1 downgrade=$2 options=$3 m= n=rpm IFS='
'
shift 3
set -f
if [ -e /etc/debian_version ]; then m=apt; else
  for c in dnf yum zypper apk pacman; do
    if command -v "$c" >/dev/null 2>&1; then m=$c; break; fi
  done
fi
printf '%s\0' "$m"
case $m in '' | apt) exit 0 ;; apk) n=apk-tools ;; pacman) n=pacman ;; esac
query() {
  [ "$m" = dnf ] || { echo "only dnf understands \"$p\"" >&2; exit 2; }
  found=$(dnf -q $options repoquery "$@") || exit 2
  [ "$found" ]
}
# Sets "$found" to what the manager can be asked for upgrades of.
installed() {
  found=$1
  case $m:$1 in
    apk:*) apk info -e -- "$1" >/dev/null ;;
    pacman:*) if [ "$state" = absent ]; then pacman -Qq | grep -qxF -- "$1"; else pacman -T -- "$1" >/dev/null; fi ;;
    *' '*) query --installed --qf '%{name}\n' --whatprovides "$1" && case $1 in *'>'*) ;; *) found= ;; esac ;;
    *[*?]*) [ "$(rpm -qa -- "$1"; rpm -qa -- "nvra=$1")" ] && has_all "$1" && found=$1 ;;
    *) rpm -q -- "$1" >/dev/null || { [ "$m:$state" != zypper:absent ] && found=$(rpm -q --qf '%{NAME}\n' --whatprovides -- "$1"); } ;;
  esac
}
has_all() {
  [ "$m" != dnf ] || [ "$state" = absent ] || ! query --qf '%{name}\n' "$1" || rpm -q -- $found >/dev/null
}
newer() {
  [ "$m:$downgrade" = dnf:false ] && [ "$state" != absent ] || return 1
  case $1 in
    *.rpm) found=$(rpm -qp --qf '%{NAME} > %{EVR}' -- "$1") ;;
    *[*?]*) return 1 ;;
    *-[0-9]*) query --latest-limit 1 --qf '%{name} > %{evr}\n' "$1" || return 1 ;;
    *) return 1 ;;
  esac
  set -- $found
  case $1 in -*) return 1 ;; esac
  query --installed --whatprovides "$1" "${1%% *}"
}
outdated() {
  [ "$1" != '*' ] || set --
  case $m in
    apk) u=$(apk version -q -l '<' "$@") || exit 2; [ "$u" ] ;;
    pacman)
      # Its status is 1 both without upgrades and without the list of a repository, which update_cache may bring.
      u=$(pacman -Qu "$@" 2>&1 >/dev/null) && return
      case $u in *database*) return 0 ;; *) return 1 ;; esac ;;
    zypper)
      u=$(zypper -q --non-interactive list-updates) || exit 2
      case $u in *"| ${1:+$1 }"*) ;; *) return 1 ;; esac ;;
    *)
      "$m" -q $options check-update "$@" >/dev/null
      case $? in 100) return 0 ;; 0) return 1 ;; *) exit 2 ;; esac ;;
  esac
}
installed "$n" || { echo "the packages of the host cannot be read" >&2; exit 2; }
for p; do
  q=$p found=$p s=ABSENT
  case $p in *.rpm) q=$(rpm -qp --queryformat '%{NAME}-%{VERSION}-%{RELEASE}' -- "$p") || exit 2 ;; esac
  if [ "$q" = '*' ] || installed "$q"; then
    s=INSTALLED
    if [ "$state" = latest ] && [ "$p" = "$q" ] && [ "$found" ] && outdated $found; then s=OUTDATED; fi
  elif newer "$p"; then s=INSTALLED
  fi
  printf '%s\0' "$s"
done
