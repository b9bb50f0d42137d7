# Each of our updates touches the directory of the lists, which apt itself does not if nothing is
# new. Ubuntu also keeps a stamp. An image has no lists, however new their directory is; a host
# without sources needs none.

set -- /var/lib/apt/lists/*_Packages*
[ -e "$1" ] || [ -z "$(apt-get indextargets --no-release-info 2>/dev/null)" ] || exit 0
now=$(date +%s)
for file in /var/lib/apt/lists /var/lib/apt/periodic/update-success-stamp; do
  if modified=$(LC_ALL=C LANG=C stat -c %Y "$file" 2>&1); then
    echo $((now - modified))
  else
    case $modified in
      *': No such file or directory'*) ;;
      *) echo "$modified" >&2; exit 2 ;;
    esac
  fi
done
