package dev.plumb.transport.shell;

import dev.plumb.remote.Cleanup;
import dev.plumb.remote.Command;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Target;
import java.util.List;

/**
 * The program on a host: a loop that reads scripts and runs them.
 *
 * <p>The loop comes by {@code -c}, as a shell that reads its program from standard input reads
 * ahead, and would eat the scripts and files that follow. It greets with {@code GREETING PID
 * FOLDER}, where the folder is its own, for outputs, and goes with it; a further word means that
 * {@link #TIDY} has work to do. Then it reads, again and again, a line {@code NONCE SIZE} and a
 * script of so many bytes; what the script takes from standard input (file contents, inputs of
 * commands) follows behind. {@link Script} writes such scripts, {@link ReplyParser} reads what they
 * print.
 *
 * <p>The texts pass through the login shell of a user, which may be anything. So they hold no
 * single quote, backslash, exclamation mark or newline.
 */
public final class ShellLoop {

  /**
   * Sets the variable {@code _lock} to the file of a user's lock. It is where only that user can
   * write: for root in /run, for others in their home, which several hosts may share.
   */
  public static final String LOCK_FILE =
      "_lock=/run/plumb/lock; if [ -w /run ]; then :; else read -r _x </proc/sys/kernel/hostname;"
          + " _lock=${XDG_STATE_HOME:-$HOME/.local/state}/plumb/lock.$_x; fi;";

  /**
   * Prints the description of the run that has the lock, if any. The first shell of that run, which
   * the file names, may have ended: its other shells share the lock.
   */
  public static final String LOCK_HOLDER =
      LOCK_FILE
          + " exec 2>/dev/null; read -r _pid _run _before _holder <\"$_lock\" && { kill -s 0 \"$_pid\""
          + " || { command -v flock >/dev/null && ! flock -n \"$_lock\" true; }; }"
          + " && echo \"$_holder\"; :";

  /** Removes the temporary files that killed processes left beside their destinations. */
  public static final Command TIDY =
      Command.shell(PlacementFunctions.ENTER + PlacementFunctions.PLACE + "prune");

  /** How the greeting begins of a shell that starts after others have answered questions. */
  public static final String LATE = "late";

  private ShellLoop() {}

  /**
   * Returns the greeting of a new shell. As in Ansible, tasks on the control machine begin where
   * plumb was started, others in the home directory.
   *
   * @param late whether others have answered questions before
   */
  public static String greeting(boolean late, Target target, String nonce) {
    return (late ? LATE : "") + (target.kind() == Target.Kind.LOCAL ? "here" : "") + nonce;
  }

  /*
   * renew             makes the directory for outputs, in the first place that has space. Neither logind nor
   *                   another user removes it, but a command can.
   * space             whether it has space for small outputs
   * ready             replaces the directory if it is gone or full
   * quit              removes the directory. A signal calls it, too: it may arrive while the shell exits.
   * take N            copies exactly N bytes from standard input. Some implementations of head read
   *                   ahead (BusyBox's does); then it is dd, in ever smaller blocks.
   * ended JOB STATUS  reports how a job ended, with "o" and "e" if it printed to stdout and stderr, and "f" if
   *                   its outputs may be incomplete. They stay on disk.
   * begin JOB         opens the outputs of a job, to write and to read, so that it needs their names no more
   * sent JOB STATUS   as ended, but sends the outputs that begin opened
   * input JOB SIZE    stores what a job reads
   * finish stay|bye   sends all outputs that were left on disk. The text between two of them is written only
   *                   now, so that no command can have read it.
   *
   * Error output is discarded: messages of the shell itself (bash reports killed children) do not belong to the
   * protocol. $2 is SSH_CONNECTION, which sudo removes. "$_seen" is the run that has the lock, with "+" if it
   * still runs: see LockScript. A script that is not complete, because the connection broke, is not run.
   *
   * Directories of loops and scripts that were killed are removed: see Cleanup. Outputs may vanish at
   * any time: logind empties /dev/shm when the last session of an ordinary user ends. So whether they hold
   * something is asked before whether they exist.
   *
   * Each variable begins with an underscore and is unset first: one that the host exports would otherwise stay
   * exported, with the value that it has here. bash takes even options from the environment.
   */
  static final String LOOP =
      """
      exec 2>/dev/null; set +aCefuvx; umask o-w;
      unset CDPATH ENV _N _a _b _c _d _e _k _l _n _o _s _t _u _w _x
       _before _held _holder _journal _late _lock _mine _name _own _pid _run _seen;
      LC_ALL=C; export LC_ALL;
      if [ "$2" ]; then SSH_CONNECTION=$2; export SSH_CONNECTION; fi;
      PATH=${PATH:-/usr/bin:/bin}:/usr/local/sbin:/usr/sbin:/sbin; export PATH;
      case $1 in *here*) ;; *) cd || cd /; esac;
      _seen=-; case $1 in late*) _late=yes; esac;
      LOCK_FILE
      read -r _pid _seen _x <"$_lock" && kill -s 0 "$_pid" && _seen=$_seen+;
      SWEEP
      for _w in /dev/shm /tmp /var/tmp ${TMPDIR:+"$TMPDIR"}; do sweep "$_w"; done;
      JOURNAL
      _w="/tmp /var/tmp /dev/shm"; if [ -O / ]; then _w="/dev/shm /tmp /var/tmp"; fi;
      space() { printf %65536s x >"$_d/c" && echo >"$_d/c"; };
      renew() {
       [ -z "$_d" ] || rm -rf "$_d";
       for _o in $_w; do
        if _d=$(mktemp -d $_o/$_own-XXXXXXXXXX) && space; then return 0; fi;
        rm -rf "$_d";
       done;
       return 1;
      };
      renew || {
       echo;
       if (exec /bin/sh -c :); then
        echo "plumb: cannot create a file in /dev/shm, /tmp or /var/tmp";
       else echo "plumb: cannot start programs"; fi;
       exit 1;
      };
      quit() { rm -rf "$_d"; _d=; }; trap quit EXIT; trap "quit; exit 1" HUP INT TERM PIPE;
      full() { echo "$_N full"; exit 1; };
      ready() { space || renew || full; };
      take() { head -c "$1"; };
      if echo abcd | { head -c 2 >/dev/null; read -r _x; [ "$_x" = cd ]; }; then :; else
       take() {
        _a=$1;
        for _k in 65536 512 1; do
         _c=$((_a / _k)); _a=$((_a % _k));
         [ $_c = 0 ] || dd bs=$_k count=$_c iflag=fullblock 2>/dev/null || return 1;
        done;
       };
      fi;
      ended() {
       _s=$2; _x=f;
       if [ -s "$_d/$1.o" ]; then _x=o; _l="$_l $_d/$1.o $_d/s";
       elif [ -e "$_d/$1.o" ]; then _x=; fi;
       if [ -s "$_d/$1.e" ]; then _x=${_x}e; _l="$_l $_d/$1.e $_d/s"; fi;
       echo "$_N $1 $_s $_x";
      };
      begin() {
       ready; exec 5>"$_d/$1.o" 6>"$_d/$1.e" 3<"$_d/$1.o" 4<"$_d/$1.e";
      };
      sent() {
       _s=$2; _x=;
       if [ -s "$_d/$1.o" ]; then _x=o; fi;
       if [ -s "$_d/$1.e" ]; then _x=${_x}e; fi;
       if [ -e "$_d/$1.o" ] && [ -e "$_d/$1.e" ]; then echo >"$_d/$1.c" || _x=${_x}f;
       else _x=oe; fi;
       echo "$_N $1 $_s $_x";
       case $_x in *o*) cat <&3; echo "$_N" ;; esac;
       case $_x in *e*) cat <&4; echo "$_N" ;; esac;
       exec 3<&- 4<&- 5>&- 6>&-;
      };
      input() {
       ready; take "$2" >"$_d/$1.i" && IFS= read -r _x && [ "$_x" = ok ] || full;
      };
      finish() {
       echo "$_N data"; _x=lost;
       if echo "$_N" >"$_d/s"; then if [ -z "$_l" ] || cat $_l; then _x=done; fi; fi;
       echo "$_N $_x $1"; rm -f "$_d"/*;
      };
      run() { eval "$_t"; };
      _x=; if [ -s "$_journal" ]; then _x=" untidy"; fi;
      echo; echo "$1 $$ $_d$_x";
      while read -r _N _n; do
       _l=; _t=$(take "$_n"; echo .); _t=${_t%.};
       [ ${#_t} = "$_n" ] || exit 1;
       ready; run;
      done"""
          .replace("LOCK_FILE", LOCK_FILE)
          .replace("SWEEP", Cleanup.SWEEP)
          .replace("JOURNAL", Cleanup.JOURNAL)
          .replace("\n", " ");

  /** The loop for the user that logged in. */
  public static List<String> loginCommand(String greeting) {
    return List.of("/bin/sh", "-c", LOOP, "sh", greeting);
  }

  /**
   * A line for {@code /bin/sh} that ends the current work of another loop: all processes below it,
   * first with TERM and, when some are left after a second, with KILL. Linux only; elsewhere it
   * does nothing. It spares a loop that has ended that job by now.
   *
   * @param process the loop's process id, from its greeting
   * @param folder the loop's folder, from its greeting
   * @param onlyIfVerbose whether to spare it as well if its outputs are of a reasonable size
   */
  public static List<String> killCommand(
      String process, String folder, int job, boolean onlyIfVerbose) {
    String maxBlocks = onlyIfVerbose ? String.valueOf(MAX_OUTPUT_ON_HOST / 512) : "";
    return List.of("/bin/sh", "-c", KILL.text(), "sh", process, folder, "" + job, maxBlocks);
  }

  /**
   * Returns a command that ends a loop of an earlier connection after its current work.
   *
   * @param greeting distinguishes the loop from a later process with the same id
   */
  public static Command endCommand(String process, String greeting) {
    return Command.shell(END, process, greeting);
  }

  private static final String END =
      """
      runs() { grep -qsF -e "$2" "/proc/$1/cmdline"; }
      runs "$@" && kill -s TERM "$1" || exit 0
      for i in 1 2 3 4 5 6 7 8 9 10; do
        runs "$@" || exit 0
        sleep 0.1 2>/dev/null || sleep 1
      done
      """;

  private static final int MAX_OUTPUT_ON_HOST = 256 << 20;

  private static final ShellScript KILL = ShellScript.of(ShellLoop.class, "kill.sh");
}
