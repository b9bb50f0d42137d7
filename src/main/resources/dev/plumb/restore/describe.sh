# Describes an entry of the working directory, after enter, in the lines that FileState reads.

# include remote/enter.sh

# extended ENTRY: its attributes of chattr, access control list, capabilities and SELinux label.
extended() {
  flags=$(lsattr -d -- "$1") capabilities='' label=
  [ ! -f "$1" ] || capabilities=$(getcap "$1")
  [ ! -e /sys/fs/selinux/enforce ] || label=$(stat -c %C -- "$1")
  # shellcheck disable=SC2046 # split on purpose
  printf 'X %s|%s|%s|%s\n' "${flags%% *}" "$(printf %s, $(getfacl -scnE -- "$1"))" "${capabilities#"$1"}" "$label"
} 2>/dev/null

target() {
  link_target=$(readlink -- "$1" && echo .) || return
  link_target=${link_target%??}
  case $link_target in *[[:cntrl:]]*) return 1 ;; esac
  printf 'L %s\n' "$link_target"
}
