# title: version of
# The name and the version are at the beginning of the file, and dpkg-deb reads no more of it.

case $1 in
  *://*) if command -v curl >/dev/null; then curl -fsL -- "$1"; else wget -qO- -- "$1"; fi ;;
  *) cat -- "$1" ;;
esac | {
  f=$(dpkg-deb -f - Package Version) && [ "$f" ] || { echo "$1 is not a package" >&2; exit 2; }
  p=${f#Package: } v=${f##*Version: }
  p=${p%%[!a-z0-9.+-]*}
  i=$(dpkg-query --show --showformat='${db:Status-Abbrev} ${Version}' -- "$p" 2>/dev/null)
  case $i in
    ?i*) i=${i##* } ;;
    *) i= ;;
  esac
  if [ "$i" ] && dpkg --compare-versions "$i" ge "$v"; then c=current; else c=outdated; fi
  printf '%s\n' "$p" "$v" "$i" "$c"
}
