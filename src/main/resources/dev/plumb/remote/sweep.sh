# sweep DIRECTORY   removes the directories of processes that have ended
# "$_own"           begins the name of such a directory: plumb.PID.INIT-BOOT
#
# INIT is the start time of process 1, because in another container, which may share /dev/shm or /tmp,
# process ids mean something else. BOOT begins the id of the boot; older versions leave it out.
#
# The text is part of the loop on a host, and has its restrictions.

init() { _b=${20}; }; read -r _x </proc/1/stat && init ${_x##*\) };
read -r _u </proc/sys/kernel/random/boot_id; _u=${_u%%-*}; _own=plumb.$$.$_b-$_u;
sweep() {
 for _o in "$1"/plumb.[0-9]*.*-*; do
  [ -O "$_o" ] || continue;
  _x=${_o##*/plumb.};
  case $_x in
   *.$_b-$_u-*) kill -s 0 "${_x%%.*}" || rm -rf "$_o" ;;
   *-$_u-*) ;;
   *-????????-??????????) [ -z "$_u" ] || rm -rf "$_o" ;;
   *.$_b-*) kill -s 0 "${_x%%.*}" || rm -rf "$_o" ;;
  esac;
 done;
};
