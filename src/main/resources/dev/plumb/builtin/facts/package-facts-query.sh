# title: installed packages

if [ -e /etc/debian_version ]; then
  echo apt
  exec dpkg-query --show --showformat='${db:Status-Status}\t${Package}\t${Version}\t\t${Architecture}\n'
elif command -v rpm >/dev/null 2>&1; then
  echo rpm
  exec rpm -qa --queryformat 'installed\t%{NAME}\t%{VERSION}\t%{RELEASE}\t%{ARCH}\n'
elif command -v apk >/dev/null 2>&1; then
  echo apk
  packages=$(apk list --installed) || exit
  printf '%s\n' "$packages" | sed -n 's/^\(.*\)-\([^-]*\)-\(r[0-9]*\) \([^ ]*\) .*/installed\t\1\t\2\t\3\t\4/p'
elif command -v pacman >/dev/null 2>&1; then
  echo pacman
  packages=$(pacman -Q) || exit
  printf '%s\n' "$packages" | sed 's/^\([^ ]*\) \(.*\)-\([^-]*\)$/installed\t\1\t\2\t\3\t/'
else
  echo 'the host has none of dpkg, rpm, apk and pacman' >&2
  exit 1
fi
