# enter PATH [FOLLOW]  makes the directory of PATH the working directory, which cannot be exchanged, and
#                      sets "$a" to the name in it. With FOLLOW, a link with that name is followed.
# walk FOLDER [MADE]   makes it the working directory component by component. With MADE, missing ones are
#                      created, and the function MADE is called in each new one.
# visit FOLDER [MADE]  as walk, but begins a new path
# into NAME            makes the directory NAME of the working directory the working directory
# mine                 whether only root and this user can create entries in the working directory
# alone                whether the same is true of all directories below it
# opened               opens the file "$a" as descriptor 3, surely that entry itself and no other file's link.
#                      A program must be given it (3<&3): mksh keeps descriptors above 2 to itself.
# contents PATH        prints a file; a link at the path is followed
# on COMMAND...        runs it with the entry "$a", surely that entry itself, as its last word
#
# The kernel reports the working directory: bash keeps its own idea of it. A link is followed only
# in a directory that is "mine".

no() { printf 'plumb: %s\n' "$1" >&2; exit 1; }
here() { h=$(readlink /proc/self/cwd && echo .) || no "/proc is not mounted"; h=${h%??}; }
mine() { exclusive $(stat -c '%u %g %a %U %G' .); }
exclusive() {
  [ "$1" = 0 ] || [ -O . ] || return 1
  case $3 in
    *[2367]) return 1 ;;
    *[2367]?)
      [ "$2" = 0 ] || { [ -O . ] && [ "$4" = "$5" ]; } || return 1
      # With an access control list these bits are its mask, and it may name anybody. GNU's ls shows a "+".
      case $(ls -ld --time-style=iso . 2>/dev/null) in '' | ??????????+*) return 1 ;; esac
      ;;
    *) [ "$3" ] ;;
  esac
}
alone() { [ -z "$(find . -type d '(' ! -user "$(id -u)" -o -perm -020 -o -perm -002 ')' | head -n 1)" ]; }
swapped() { no "$1 was replaced by another user during the task"; }
absent() {
  [ ! -e "$1" ] || no "the directory $1 cannot be entered"
  no "the directory $1 does not exist"
}
hop() {
  j=$((j + 1))
  [ $j -le 40 ] || no "too many symbolic links in $p"
  mine || { here; no "${h%/}/$1 is a symbolic link in a directory that other users can write to, so it is not followed; remove it, or run the task as its owner (become_user)"; }
  l=$(readlink -- "./$1" && echo .) || exit 1
  l=${l%??}
}
walk() {
  r=${1#/}/ h=
  cd / || exit 1
  while [ "$r" ]; do
    c=${r%%/*} r=${r#*/}
    case $c in
      '' | .) continue ;;
      ..) cd -P .. && here && continue ;;
    esac
    if [ -L "./$c" ]; then
      hop "$c"
      case $l in /*) cd / ;; esac
      r=$l/$r
      here
      continue
    fi
    e=${h%/}/$c made=
    if [ "$2" ] && [ ! -e "./$c" ]; then mkdir -- "./$c" && made=1 || exit 1; fi
    cd -P -- "./$c" 2>/dev/null || absent "$e"
    here
    [ "$h" = "$e" ] || swapped "$e"
    if [ "$made" ]; then
      [ -z "$(ls -A)" ] || swapped "$e"
      "$2" || exit 1
    fi
  done
}
visit() { p=$1 j=0; walk "$@"; }
into() {
  here
  e=${h%/}/$1
  cd -P -- "./$1" && here && [ "$h" = "$e" ] || swapped "$e"
}
enter() {
  p=$1 j=0
  while :; do
    a=${p##*/} f=${p%/*}
    f=${f:-/}
    cd -P -- "$f" 2>/dev/null || absent "$f"
    here
    [ "$h" = "$f" ] || { walk "$f"; here; }
    [ "$2" ] && [ -L "./$a" ] || return 0
    hop "$a"
    case $l in
      /*) p=$l ;;
      *) p=${h%/}/$l ;;
    esac
  done
}
opened() {
  e=${h%/}/$a
  [ -e "./$a" ] || no "$e does not exist"
  [ -f "./$a" ] || no "$e is not a regular file"
  mine && { command exec 3<"./$a" || exit 1; return; }
  # Opening a pipe, should it be one by now, would block.
  sh -c 'sleep 9; kill "$PPID"' >/dev/null 2>&1 &
  command exec 3<"./$a"
  x=$?
  kill $!
  [ $x = 0 ] || exit 1
  # A single stat: the links that it counts include this name.
  l=$(stat -c %d:%i:%h -- "./$a")
  [ "${l%:*}" = "$(stat -L -c %d:%i /proc/self/fd/3 3<&3)" ] || swapped "$e"
  [ "${l##*:}" = 1 ] || no "$e has several hard links, in a directory that other users can write to"
}
contents() { enter "$1" yes; opened; cat <&3; }
on() {
  if [ -d "./$a" ]; then into "$a"; "$@" .
  else here; opened; "$@" /proc/self/fd/3 3<&3; fi
}
