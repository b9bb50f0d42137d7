package dev.plumb.remote;

/**
 * How scripts on a host leave nothing behind. A script removes its files when it ends, also by a
 * signal. If it is killed or the power fails, the next shell of that user removes them.
 */
public final class Cleanup {

  /*
   * sweep DIRECTORY   removes the directories of processes that have ended
   * "$_own"           begins the name of such a directory: plumb.PID.INIT-BOOT
   *
   * INIT is the start time of process 1, because in another container, which may share /dev/shm or /tmp,
   * process ids mean something else. BOOT begins the id of the boot; older versions leave it out.
   *
   * The text is part of the loop on a host, and has its restrictions.
   */
  public static final String SWEEP =
      """
      init() { _b=${20}; }; read -r _x </proc/1/stat && init ${_x##*\\) };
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
      """;

  /**
   * Sets {@code _journal} to the user's list of temporary files in other places, which {@link
   * PlacementFunctions#PLACE} keeps. Several hosts may share a home directory.
   */
  public static final String JOURNAL =
      "_journal=/var/lib/plumb/temporary; [ -O / ] || { read -r _x </proc/sys/kernel/hostname;"
          + " _journal=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/temporary.$_x; };";

  /*
   * at_exit TEXT            runs TEXT when the shell ends, before what was given earlier. A subshell that
   *                         calls it must first empty "$_exit".
   * temporary [DIRECTORY]   sets "$_tmp" to a new private directory that ends with the shell; once per shell
   *
   * A signal runs the texts itself: it may arrive while the shell exits. Further signals are then ignored.
   * mksh would exit with the status of the trap for EXIT.
   */
  public static final String FUNCTIONS =
      """
      unset _exit _tmp
      leave() { trap '' HUP INT TERM PIPE; eval "$_exit"; _exit=; }
      at_exit() {
        _exit="$1; $_exit"
        trap '_status=$?; leave; exit $_status' EXIT
        trap 'trap - EXIT; leave; exit 129' HUP
        trap 'trap - EXIT; leave; exit 130' INT
        trap 'trap - EXIT; leave; exit 141' PIPE
        trap 'trap - EXIT; leave; exit 143' TERM
      }
      temporary() {
        _tmp=
        at_exit '[ -z "$_tmp" ] || rm -rf -- "$_tmp"'
        set -- "${1:-${TMPDIR:-/tmp}}"
        _tmp=$(name_in "$1" 2>/dev/null) && _tmp=$(mktemp -d "$_tmp")
      }
      name_in() {
        set +f
        unset IFS _b _u
      """
          + SWEEP
          + """
            sweep "$1"
            printf %s "$1/$_own-XXXXXXXXXX"
          }
          """;

  private Cleanup() {}
}
