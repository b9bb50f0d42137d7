# Reaches paths in directories of other users, who can exchange everything in them at any time.
#
# A path is never used twice: its directory becomes the working directory, which cannot be exchanged, and
# programs get only a name in it. A symbolic link is followed only in a directory that is "mine".
#
# Callers can read:
#   $entry_name   the last name of the path, after enter; opened and on work on it
#   $entry_path   the path, for messages
#   $work_dir     the working directory, after enter, visit, into and here

# no MESSAGE: ends the script with an error.
no() { printf 'plumb: %s\n' "$1" >&2; exit 1; }

# Sets "$work_dir" to the kernel's answer. dash and BusyBox ask for it in cd -P; other shells keep their own
# idea of it. The dot protects final newlines.
here() {
  if { [ /proc/self/exe -ef /bin/dash ] || [ /proc/self/exe -ef /bin/busybox ]; } && cd -P . && [ "$PWD" ]; then
    work_dir=$PWD
    return
  fi 2>/dev/null
  work_dir=$(readlink /proc/self/cwd && echo .) || no "/proc is not mounted"
  work_dir=${work_dir%??}
}

# Whether the working directory is empty.
vacant() {
  case $- in *f*) [ -z "$(ls -A)" ]; return ;; esac
  for any_entry in ./* ./.[!.]* ./..?*; do [ ! -e "$any_entry" ] && [ ! -L "$any_entry" ] || return 1; done
}

# Whether only root and this user can create entries in the working directory.
# shellcheck disable=SC2046 # split on purpose
mine() { exclusive $(stat -c '%u %g %a %U:%G' .); }

# exclusive UID GID MODE USER:GROUP: names with spaces are several words.
exclusive() {
  [ "$1" = 0 ] || [ -O . ] || return 1
  case $3 in
    *[2367]) return 1 ;;
    *[2367]?)
      [ "$2" = 0 ] || { [ -O . ] && shift 3 && set -- "$*" && [ "${1%:*}" = "${1#*:}" ]; } || return 1
      # With an access control list these bits are its mask, and it may name anybody. GNU's ls shows a "+".
      case $(ls -ld --time-style=iso . 2>/dev/null) in '' | ??????????+*) return 1 ;; esac
      ;;
    *) [ "$3" ] ;;
  esac
}

# Whether all directories below the working directory belong to this user, and nobody else can write to them.
alone() { [ -z "$(find . -type d '(' ! -user "$(id -u)" -o -perm -020 -o -perm -002 ')' | head -n 1)" ]; }
swapped() { no "$1 was replaced by another user during the task"; }
absent() {
  [ ! -e "$1" ] || no "the directory $1 cannot be entered"
  no "the directory $1 does not exist"
}

# hop NAME: sets "$link_target", if that link of the working directory may be followed.
hop() {
  link_hops=$((link_hops + 1))
  [ $link_hops -le 40 ] || no "too many symbolic links in $entry_path"
  mine || { here; no "${work_dir%/}/$1 is a symbolic link in a directory that other users can write to, so it is not followed; remove it, or run the task as its owner (become_user)"; }
  link_target=$(readlink -- "./$1" && echo .) || exit 1
  link_target=${link_target%??}
}

# walk DIRECTORY [MADE]: makes it the working directory, name by name. With MADE, missing directories are
# created, and the function MADE is called in each new one.
walk() {
  path_left=${1#/}/ work_dir=
  cd / || exit 1
  while [ "$path_left" ]; do
    path_part=${path_left%%/*} path_left=${path_left#*/}
    case $path_part in
      '' | .) continue ;;
      ..) cd -P .. && here && continue ;;
    esac
    if [ -L "./$path_part" ]; then
      hop "$path_part"
      case $link_target in /*) cd / ;; esac
      path_left=$link_target/$path_left
      here
      continue
    fi
    expected_path=${work_dir%/}/$path_part made=
    if [ "$2" ] && [ ! -e "./$path_part" ]; then
      # Several hosts can be this machine, and another one may be faster.
      if new_directory "$path_part"; then set_label "./$path_part"; made=1
      else [ -d "./$path_part" ] || exit 1; ! mine || made=1; fi
    fi
    cd -P -- "./$path_part" 2>/dev/null || absent "$expected_path"
    here
    [ "$work_dir" = "$expected_path" ] || swapped "$expected_path"
    if [ "$made" ]; then
      # Such a host may be using it already. Nobody can exchange it in a parent that is mine, or like /tmp.
      vacant || ( cd -P .. && mine ) || { [ -O . ] && [ "$(stat -c %u:%a ..)" = 0:1777 ]; } || swapped "$expected_path"
      "$2" || exit 1
    fi
  done
}

# visit DIRECTORY [MADE]: as walk, but begins a new path.
visit() { entry_path=$1 link_hops=0; walk "$@"; }

# into NAME: enters that directory of the working directory, and no link in its place.
into() {
  here
  expected_path=${work_dir%/}/$1
  cd -P -- "./$1" && here && [ "$work_dir" = "$expected_path" ] || swapped "$expected_path"
}

# enter PATH [FOLLOW]: makes the directory of PATH the working directory and sets "$entry_name". With FOLLOW,
# a link with that name is followed.
enter() {
  entry_path=$1 link_hops=0
  while :; do
    entry_name=${entry_path##*/} parent_dir=${entry_path%/*}
    parent_dir=${parent_dir:-/}
    cd -P -- "$parent_dir" 2>/dev/null || absent "$parent_dir"
    here
    # Another path means that there was a link on the way. Only then is each name examined.
    [ "$work_dir" = "$parent_dir" ] || { walk "$parent_dir"; here; }
    [ "$2" ] && [ -L "./$entry_name" ] || return 0
    hop "$entry_name"
    case $link_target in
      /*) entry_path=$link_target ;;
      *) entry_path=${work_dir%/}/$link_target ;;
    esac
  done
}

# Opens the file "$entry_name" as descriptor 3: that entry itself, and no link to another file.
# A program must be given the descriptor (3<&3): mksh keeps descriptors above 2 to itself.
opened() {
  expected_path=${work_dir%/}/$entry_name
  [ -e "./$entry_name" ] || no "$expected_path does not exist"
  [ -f "./$entry_name" ] || no "$expected_path is not a regular file"
  mine && { command exec 3<"./$entry_name" || exit 1; return; }
  # Opening a pipe, should it be one by now, would block.
  sh -c 'sleep 9; kill "$PPID"' >/dev/null 2>&1 &
  command exec 3<"./$entry_name"
  open_status=$?
  kill $!
  [ "$open_status" = 0 ] || exit 1
  # A single stat: the links that it counts include this name.
  entry_id=$(stat -c %d:%i:%h -- "./$entry_name")
  [ "${entry_id%:*}" = "$(stat -L -c %d:%i /proc/self/fd/3 3<&3)" ] || swapped "$expected_path"
  [ "${entry_id##*:}" = 1 ] || no "$expected_path has several hard links, in a directory that other users can write to"
}

# contents PATH: prints a file; a link at the path is followed.
contents() { enter "$1" yes; opened; cat <&3; }

# on COMMAND...: runs it with the entry "$entry_name" itself as its last word.
on() {
  if [ -d "./$entry_name" ]; then into "$entry_name"; "$@" .
  else here; opened; "$@" /proc/self/fd/3 3<&3; fi
}

# new_directory NAME: how walk creates a directory. A script can define it again.
new_directory() { mkdir -- "./$1"; }

# set_label ./NAME...: gives new entries of the working directory, and all below them, the labels that SELinux's policy
# has for their paths. In a directory that somebody has labelled otherwise, they get its label.
# With "$label_path", the one entry is a staged file, and gets the label for that path before it is moved there.
# Some file systems have no labels, so a failure is ignored.
set_label() {
  [ ! -e /sys/fs/selinux/enforce ] || (
    PATH=$PATH:/usr/sbin:/sbin
    if [ "$label_path" ]; then chcon -h -- "$(matchpathcon -nm file "$label_path")" "$1"
    elif [ "$(restorecon -nv .)" ]; then chcon -hR --reference=. -- "$@"
    else restorecon -R "$@"; fi
  ) >/dev/null 2>&1 || true
}
