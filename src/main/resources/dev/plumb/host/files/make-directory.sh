# Gives the directories that "visit PATH made" creates the permissions in the environment.

# runs after remote/enter.sh
made() {
  [ -z "$PLUMB_OWNER$PLUMB_GROUP" ] || chown -- "$PLUMB_OWNER${PLUMB_GROUP:+:$PLUMB_GROUP}" . || exit 1
  [ -z "$PLUMB_MODE" ] || chmod -- "$PLUMB_MODE" .
}

# A later run does not adjust an existing parent, so it gets its name only after its permissions.
# Not with SELinux, which chooses the label by the first name.
#
# "$last_umask" is set if a later run does adjust the last directory of the path.
new_directory() {
  # shellcheck disable=SC2154 # set by the caller
  if [ "$last_umask" ] && [ -z "$path_left" ]; then
    umask "$last_umask" && mkdir -- "./$1"
    return
  fi
  if [ -z "$PLUMB_OWNER$PLUMB_GROUP$PLUMB_MODE" ] || [ -e /sys/fs/selinux/enforce ] || [ "${#1}" -gt 200 ]; then
    mkdir -- "./$1"
    return
  fi
  # Another host that is this machine may be creating it. What stays for two seconds is of an interrupted run.
  for attempt in 1 2 3 4; do
    ! mkdir -- "./.plumb-new.$1" || break
    [ -d "./.plumb-new.$1" ] && [ ! -e "./$1" ] && [ $attempt != 4 ] || return 1
    if [ $attempt = 3 ]; then rmdir -- "./.plumb-new.$1" || return; else sleep 1; fi
  done
  [ ! -e "./$1" ] && ( into ".plumb-new.$1" && vacant && made && chmod u+rx /proc/self/cwd ) && mv -T -- "./.plumb-new.$1" "./$1" && return
  rmdir -- "./.plumb-new.$1"
  return 1
}
