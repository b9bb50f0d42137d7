# title: list all below
# usage: DIRECTORY
# Prints its path without links, and then type, time, owner and path of each entry. Each ends with two slashes, which no name has.
error=$(ls -d -- "$1" 2>&1) || case $error in *': No such file'*) exit 0 ;; *) printf '%s\n' "$error" >&2; exit 1 ;; esac
[ ! -L "$1" ] || { echo 'it is a symbolic link' >&2; exit 1; }
cd -P -- "$1" || exit
printf '%s//\n' "$PWD"
find . -xdev -mindepth 1 -exec stat -c '%f %Y %U %n//' -- {} +
