# title: replace the files of a directory
# Arguments: the directory, the owner that the old files have. The archive has their modes, and is unpacked
# where nobody else can interfere. Its last entry shows that it arrived completely.
# include remote/enter.sh
# include remote/place.sh
# include remote/merge.sh
# include remote/untar.sh
# include remote/writers.sh
top=${1%/} owner=$2 old_digest='' into_mount_point='' has_validation=''
fill() { cat -- "$new_file" 4<&4; }
received() { :; }
attributes() { stat -c '%f %u %g' -- "$@" 4<&4; }

# Gives the new files the access control lists and extended attributes of the old ones. A file that another user
# has put there meanwhile shows in their owners or modes.
carry_over_all() {
  expected=$(attributes "$@") || exit
  for new_file; do shift; [ ! -f "./${new_file##*/}" ] || set -- "$@" "./${new_file##*/}"; done
  [ $# = 0 ] || cp -P --attributes-only --preserve=ownership,mode,xattr -- "$@" "$new_directory" 4<&4 2>/dev/null
}

met() {
  new_directory=$1
  set --
  for new_file in "$new_directory"* "$new_directory".[!.]* "$new_directory"..?*; do
    [ ! -f "$new_file" ] || set -- "$@" "$new_file"
    [ $# -lt 500 ] || { prepare "$@"; set --; }
  done
  [ $# = 0 ] || prepare "$@"
}

prepare() {
  if [ "$copies_attributes" ]; then
    carry_over_all "$@"
    is_copied=$?
    [ "$(attributes "$@")" = "$expected" ] || no "a file below $top was changed by somebody else during the task; run plumb again"
    [ $is_copied != 0 ] || return 0
  fi
  for new_file; do
    mode=$(stat -c %a -- "$new_file" 4<&4) || exit
    ( _exit=; place "$top/${new_file#/proc/self/fd/4/}" "$mode" "${owner%:*}" "${owner#*:}" '' '' "$$" ) && rm -f -- "$new_file" 4<&4 || exit
  done
}

new_entries() ( cd -P /proc/self/fd/4 && find . -type "$1" -print0 )
all_attributes() { new_entries f | xargs -0 stat -c '%f %u %g' --; }

# Where nobody else can interfere, one cp serves all directories.
carry_over_at_once() {
  [ "$copies_attributes" ] && [ -z "$(new_entries d | writers)" ] &&
    [ "$(all_attributes)" = "$(cd -P /proc/self/fd/4 && all_attributes)" ] &&
    new_entries f | xargs -0 cp -P --parents --attributes-only --preserve=ownership,mode,xattr -t /proc/self/fd/4/ -- 4<&4
} 2>/dev/null

visit "$1"
exec 6<.
# Other programs named cp follow an exchanged link. A new file inherits a directory's list, and a move changes its label.
copies_attributes=
[ -e /sys/fs/selinux/enforce ] || has_access_list . || case $(cp --version 2>/dev/null) in *'(GNU coreutils)'*) copies_attributes=yes ;; esac
scratch
untar -xmpf || exit
[ -e ./end ] || no "the connection was lost before all files had arrived"
cd files || exit
find . -type f -exec chown -- "$owner" {} + || exit
find . -type f -exec sync -- {} + 2>/dev/null
exec 4<.
cd -P /proc/self/fd/6 || exit
! carry_over_at_once || met() { :; }
merge /proc/self/fd/4/
