# sweep DIRECTORY   removes the directories of processes that have ended
# "$_own"           begins the name of such a directory: plumb.PID.INIT-BOOT
#
# INIT is the start time of process 1, because in another container, which may share /dev/shm or /tmp,
# process ids mean something else. BOOT begins the id of the boot; older versions leave it out.
#
# The text is part of the loop on a host, and has its restrictions.

init() { _init=${20}; };
# shellcheck disable=SC2086 # split on purpose
read -r _word </proc/1/stat && init ${_word##*\) };
read -r _boot </proc/sys/kernel/random/boot_id; _boot=${_boot%%-*}; _own=plumb.$$.$_init-$_boot;
sweep() {
 for _found in "$1"/plumb.[0-9]*.*-*; do
  [ -O "$_found" ] || continue;
  _word=${_found##*/plumb.};
  case $_word in
   *.$_init-$_boot-*) kill -s 0 "${_word%%.*}" || rm -rf "$_found" ;;
   *-$_boot-*) ;;
   *-????????-??????????) [ -z "$_boot" ] || rm -rf "$_found" ;;
   *.$_init-*) kill -s 0 "${_word%%.*}" || rm -rf "$_found" ;;
  esac;
 done;
};
