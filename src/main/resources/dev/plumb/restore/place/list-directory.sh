# title: list all below
# usage: DIRECTORY
# Prints its path without links, and then type, time, size, owner and path of each entry, and last the links to files with their targets.
# Each ends with two slashes, which no name has.
error=$(ls -d -- "$1" 2>&1) || case $error in *': No such file'*) exit 0 ;; *) printf '%s\n' "$error" >&2; exit 1 ;; esac
[ ! -L "$1" ] || { echo 'it is a symbolic link' >&2; exit 1; }
cd -P -- "$1" || exit
printf '%s//\n' "$PWD"
find . -xdev -mindepth 1 -exec stat -c '%f %Y %s %U %n//' -- {} + || exit
# systemctl makes the links there.
case $PWD in /etc/systemd/*) exit 0 ;; esac
# shellcheck disable=SC2016 # for the inner shell
find . -xdev -type l -exec sh -c 'for link; do
  [ -f "$link" ] && target=$(readlink -- "$link") || continue
  case $target in *[[:cntrl:]]*) ;; *) printf "> %s//%s//\n" "$link" "$target" ;; esac
done' sh {} +
