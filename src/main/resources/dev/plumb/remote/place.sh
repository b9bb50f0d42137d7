# include cleanup.sh
# include journal.sh
note() {
  case $h$2 in *[[:cntrl:]]*) return 0 ;; esac
  # The directory of another user exists since it has locked the host.
  [ -e "$_journal" ] || ( umask 022; [ ! -O / ] || mkdir -p "${_journal%/*}"; umask 077; true >>"$_journal" )
  [ -O "$_journal" ] && read -r boot </proc/sys/kernel/random/boot_id &&
    printf '%s\n' "$boot $$ $1 ${h%/}/$2" >>"$_journal" || true
} 2>/dev/null
prune() {
  [ -O "$_journal" ] && read -r boot </proc/sys/kernel/random/boot_id || return 0
  set --
  while IFS=' ' read -r b i k f; do
    [ -e "$f" ] || continue
    { [ "$b" = "$boot" ] && [ -d "/proc/$i" ]; } || discard "$k" "$f" || true
    [ ! -e "$f" ] || set -- "$@" "$b $i $k $f"
  done <"$_journal"
  for k; do printf '%s\n' "$k"; done >"$_journal" || true
} 2>/dev/null
discard() (
  enter "$2"
  case $1:$a in
    file:.plumb-*) mine && rm -f -- "./$a" ;;
    directory:.plumb-*)
      ! rmdir -- "./$a" || exit 0
      into "$a"
      case $(stat -c %a .) in [13]700) [ -O . ] && find . -xdev -mindepth 1 -delete && cd .. && rmdir -- "./$a" ;; esac
      ;;
  esac
)
tidy() {
  [ -z "$t" ] || rm -f -- "$t"
  [ -z "$s" ] || { cd .. && rmdir -- "$s"; } 2>/dev/null
  prune
}
vacant() { for x in ./* ./.[!.]* ./..?*; do [ ! -e "$x" ] && [ ! -L "$x" ] || return 1; done; }
staged() {
  [ -O . ] && [ "$4" = "$x" ] && vacant && chmod 1700 . && vacant || return 1
  case $1 in *00) ;; *) x=$(stat -c %a .); [ "${x%00}" != "$x" ] ;; esac
}
stage() {
  x=$(stat -c %d:%i .)
  read -r k </proc/sys/kernel/random/uuid || exit 1
  k=./.plumb-${k##*-}
  note directory "${k#./}"
  ( umask 077; mkdir -- "$k" ) || exit 1
  cd -P -- "$k" 2>/dev/null && staged $(stat -c '%a %d:%i' . ..) || swapped "${h%/}/${k#./}"
  s=$k
}
scratch() {
  s=
  at_exit '[ -z "$s" ] || unstage; prune'
  stage
  exec 8<.
}
unstage() {
  cd -P /proc/self/fd/8 || return
  set +f
  rm -rf -- ./* 2>/dev/null || { find . -type d ! -perm -700 -exec chmod u+rwx {} ';'; rm -rf -- ./*; }
  cd -P .. && rmdir -- "$s" 2>/dev/null
}
inherit() {
  case $8 in 8*) ;; *) return ;; esac
  x=$7
  # An old file that somebody else may have put there does not lend its set-id bits.
  if [ "$s" ]; then case $x in ????) x=${x#?} ;; esac; fi
  m=${m:-$x}
  if [ -n "$u$g" ] || [ "$1:$2" != "$5:$6" ]; then u=${u:-$5} g=${g:-$6}; fi
}
secure() ( while mine; do here; [ "$h" != / ] || exit 0; cd -P ..; done; exit 1 )
approve() {
  [ "$v$*" ] || return 0
  if [ -z "$s" ] && secure; then x=${h%/}/${t#./}
  else
    temporary /tmp && cp -p -- "$t" "$_tmp/$a" || exit 1
    x=$_tmp/$a
  fi
  check "$x" "$@" || { x=$?; no "the file was not replaced: its validation exited with status $x"; }
}
keep() {
  x=${o%/*}/$a.$(date -u +%Y%m%dT%H%M%SZ).$(od -An -N5 -tx1 /dev/urandom | tr -d ' \n')~
  if [ -L "$o" ]; then [ "$s" ] || cp -p -- "$o" "$x"
  else ln -T -- "$o" "$x" 2>/dev/null || { [ -z "$s" ] && cp -p -- "$o" "$x"; }
  fi && [ ! -L "$x" ] || no "the old content of $p could not be kept"
  [ ! -e "$x" ] || printf '%s\n' "${h%/}/${x##*/}"
}
place() {
  m=$2 u=$3 g=$4 b=$5 w=$6 i=$7 t= s=
  at_exit tidy
  enter "$1" "$w"
  shift 7
  p=${h%/}/$a
  if [ ! -L "./$a" ]; then
    [ ! -d "./$a" ] || no "$p is a directory"
    [ ! -e "./$a" ] || [ -f "./$a" ] || no "$p is not a regular file"
  fi
  if [ "$q" ]; then
    opened
    x=$(sha256sum <&3)
    [ "${x%% *}" = "$q" ] || no "$p was changed by somebody else during the task, so it was not replaced; run plumb again"
  fi
  if mine; then
    o=./$a t=./.plumb-$i.$a
    [ "${#a}" -le 200 ] || t=./.plumb-$i
    note file "${t#./}"
  else
    stage
    o=../$a t=./$a
  fi
  ( _exit=; umask 077; set -C; fill >"$t" ) || exit
  received
  if [ "$q" ]; then inherit $(stat -L -c '%u %g %a %f' -- "$t" /proc/self/fd/3 3<&3)
  elif [ ! -L "$o" ] && [ -e "$o" ]; then inherit $(stat -c '%u %g %a %f' -- "$t" "$o"); fi
  if [ -n "$u$g" ]; then chown -h -- "$u${g:+:$g}" "$t" || exit 1; fi
  chmod -- "${m:-+r}" "$t" || exit 1
  sync -- "$t" 2>/dev/null
  approve "$@"
  [ -z "$b" ] || [ ! -f "$o" ] || keep
  if x=$(mv -fT -- "$t" "$o" 2>&1); then t=; return; fi
  case $x in *busy | *'busy (os error '*) ;; *) no "$x" ;; esac
  [ "$n" ] || no "$p is a mount point, so it cannot be replaced; to write into it, set unsafe_writes: true"
  # Nobody can exchange a mount point.
  cat -- "$t" >"$o" || exit 1
  if [ -n "$u$g" ]; then chown -- "$u${g:+:$g}" "$o" || exit 1; fi
  chmod -- "${m:-+r}" "$o" || exit 1
}
