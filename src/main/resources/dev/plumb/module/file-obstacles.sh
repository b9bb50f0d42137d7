# title: obstacles
# Each argument is FOLLOW:MOUNT:OWNER:GROUP:VALIDATOR:NAME/PATH. One process answers for all tasks of a host, and
# starts others only for symbolic links on the way and for users that are not in /etc/passwd.

# include remote/enter.sh
L='
'
known() {
  case $1 in *[!0-9]*) ;; *) return 0 ;; esac
  case $all in *"/etc/$2:$1:"*) return 0 ;; esac
  getent "$2" "$1" >/dev/null 2>&1
}
reasons() {
  x= y=
  if [ -e "./$a" ] && [ ! -L "./$a" ] && [ ! -w "./$a" ]; then
    if [ "$o" ]; then x="$p is immutable or on a read-only file system" y=$x
    elif [ ! -O "./$a" ]; then x="$p belongs to another user"; fi
  fi
  if [ -w . ]; then :
  elif [ "$o" ]; then y="The directory $PWD is immutable or on a read-only file system"
  else y="This user has no permission to write to the directory $PWD; to run the task as root, set become: true"; fi
  [ "$m" ] || case $all in *" ${PWD%/}/$a "*)
    y="$p is a mount point, so it cannot be replaced; with unsafe_writes: true, copy, template, lineinfile and get_url write into it" ;;
  esac
}
all=$(grep '' /etc/passwd /etc/group /proc/self/mounts 2>/dev/null)
o=
if [ -O / ] || [ "$(id -u)" = 0 ]; then o=root; fi
for k; do
  w=${k%%:*} v=${k#*:}
  m=${v%%:*} v=${v#*:}
  u=${v%%:*} v=${v#*:}
  g=${v%%:*} v=${v#*:}
  t=${v%%:*} v=${v#*:}
  n=${v%%/*} p=${v#*/}
  [ -z "$n" ] || [ ! -d "$p" ] || p=${p%/}/$n
  d=${p%/*} a=${p##*/}
  f=
  while d=${d:-/}; [ ! -e "$d" ] && [ ! -L "$d" ]; do
    f="There is no directory ${p%/*} on the host" a=${d##*/} d=${d%/*}
  done
  if ! known "$u" passwd; then x="There is no user $u on the host" y=$x
  elif ! known "$g" group; then x="There is no group $g on the host" y=$x
  elif [ "$u" ] && [ -z "$o" ] && [ "$u" != "$(id -un)" ]; then x="Only root can give a file to user $u" y=$x
  elif cd -P -- "$d" 2>/dev/null && [ "$PWD" = "$d" ] && { [ -z "$w" ] || [ ! -L "./$a" ]; }; then reasons
  elif z=$(enter "${d%/}/$a" "$w" 2>&1 && reasons && printf '%s\n%s' "$x" "$y"); then
    x=${z%%"$L"*} y=${z#*"$L"}
  else x=${z#plumb: } y=$x; fi
  [ -z "$t" ] || command -v "$t" >/dev/null || y="There is no program $t on the host to validate the file with"
  printf '%s\0' "$x$L$y$L$f$L$k"
done
