# title: packages
# Each manager has itself installed: if it reports otherwise, it cannot read its database.
# include remote/cleanup.sh

state=$1 downgrade=$2 options=$3 manager= own_package=rpm IFS='
'
shift 3
set -f
is_wanted() { case $PLUMB_MANAGER:$1 in :* | "$1:$1" | dnf[45]:dnf | yum*:dnf | yum*:yum) ;; *) return 1 ;; esac; }
if [ -e /etc/debian_version ] && is_wanted apt; then manager=apt; else
  for candidate in dnf yum zypper apk pacman; do
    is_wanted "$candidate" || continue
    if command -v "$candidate" >/dev/null 2>&1; then manager=$candidate; break; fi
  done
fi
[ "$manager" ] || [ -z "$PLUMB_MANAGER" ] || { echo "\"use\" names $PLUMB_MANAGER, which the host or plumb lacks" >&2; exit 2; }
printf '%s\0' "$manager"
case $manager in '' | apt) exit 0 ;; apk) own_package=apk-tools ;; pacman) own_package=pacman ;; esac
query() {
  [ "$manager" = dnf ] || { echo "only dnf understands \"$package\"" >&2; exit 2; }
  # shellcheck disable=SC2086 # split on purpose
  found=$(dnf -q $options repoquery "$@") || exit 2
  [ "$found" ]
}
# Sets "$found" to what the manager can be asked for upgrades of.
installed() {
  found=$1
  case $manager:$1 in
    'dnf:unneeded packages') query --unneeded && found= ;;
    *':unneeded packages') return 1 ;;
    dnf:@*)
      # dnf 4 accepts "hidden" beside --installed only as a word.
      if [ /usr/bin/dnf -ef /usr/bin/dnf5 ]; then hidden=--hidden; else hidden=hidden; fi
      # shellcheck disable=SC2086 # split on purpose
      found=$(dnf -q $options group list --installed "$hidden" "${1#@}") || exit 2; [ "$found" ] ;;
    *:@*) echo "only dnf has groups such as \"$1\"" >&2; exit 2 ;;
    apk:*) apk info -e -- "$1" >/dev/null ;;
    pacman:*) if [ "$state" = absent ]; then pacman -Qq | grep -qxF -- "$1"; else pacman -T -- "$1" >/dev/null; fi ;;
    *' '*) query --installed --qf '%{name}\n' --whatprovides "$1" && case $1 in *'>'*) ;; *) found= ;; esac ;;
    *[*?]*) [ "$(rpm -qa -- "$1"; rpm -qa -- "nvra=$1")" ] && has_all "$1" && found=$1 ;;
    *) rpm -q -- "$1" >/dev/null || { [ "$manager:$state" != zypper:absent ] && found=$(rpm -q --qf '%{NAME}\n' --whatprovides -- "$1"); } ;;
  esac
}
has_all() {
  # shellcheck disable=SC2086 # split on purpose
  [ "$manager" != dnf ] || [ "$state" = absent ] || ! query --qf '%{name}\n' "$1" || rpm -q -- $found >/dev/null
}
newer() {
  [ "$manager:$downgrade" = dnf:false ] && [ "$state" != absent ] || return 1
  case $1 in
    *.rpm) found=$(rpm -qp --qf '%{NAME} > %{EVR}' -- "$1") ;;
    *[*?]*) return 1 ;;
    *-[0-9]*) query --latest-limit 1 --qf '%{name} > %{evr}\n' "$1" || return 1 ;;
    *) return 1 ;;
  esac
  # shellcheck disable=SC2086 # split on purpose
  set -- $found
  case $1 in -*) return 1 ;; esac
  query --installed --whatprovides "$1" "${1%% *}"
}
outdated() {
  [ "$1" != '*' ] || set --
  case $manager in
    apk)
      # shellcheck disable=SC2086 # split on purpose
      upgrades=$(apk version $APK_OPTIONS -q -l '<' "$@") || exit 2; [ "$upgrades" ] ;;
    pacman)
      # Its status is 1 both without upgrades and without the list of a repository, which update_cache may bring.
      upgrades=$(pacman -Qu "$@" 2>&1 >/dev/null) && return
      case $upgrades in *database*) return 0 ;; *) return 1 ;; esac ;;
    zypper)
      upgrades=$(zypper -q --non-interactive ${lists:+"--cache-dir=$lists"} list-updates) || exit 2
      case $upgrades in *"| ${1:+$1 }"*) ;; *) return 1 ;; esac ;;
    *)
      # shellcheck disable=SC2086 # split on purpose
      "$manager" -q $options check-update $ADVISORIES "$@" >/dev/null
      case $? in 100) return 0 ;; 0) return 1 ;; *) exit 2 ;; esac ;;
  esac
}
installed "$own_package" || { echo "the packages of the host cannot be read" >&2; exit 2; }
[ -z "$INSTALL_ROOT" ] || rpm() { command rpm --root "$INSTALL_ROOT" "$@"; }
# Only current lists show an upgrade. dnf and yum renew theirs in any query; those of zypper stay as they are.
lists=
# shellcheck disable=SC2086 # split on purpose
case $PLUMB_REFRESH:$manager in
  yes:dnf | yes:yum) "$manager" -q $options clean expire-cache >/dev/null || exit 2 ;;
  yes:zypper) temporary && lists=$_tmp && zypper -q --non-interactive --cache-dir "$lists" refresh >&2 || exit 2 ;;
esac
for package; do
  name=$package found=$package verdict=ABSENT
  case $package in *.rpm) name=$(rpm -qp --queryformat '%{NAME}-%{VERSION}-%{RELEASE}' -- "$package") || exit 2 ;; esac
  if [ "$name" = '*' ] || installed "$name"; then
    verdict=INSTALLED
    # shellcheck disable=SC2086 # split on purpose
    if [ "$state" = latest ] && [ "$package" = "$name" ] && [ "$found" ] && outdated $found; then verdict=OUTDATED; fi
  elif newer "$package"; then verdict=INSTALLED
  fi
  printf '%s\0' "$verdict"
done
