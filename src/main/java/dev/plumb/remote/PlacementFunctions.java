package dev.plumb.remote;

/**
 * Shell functions that change files in directories that belong to other users, who can exchange
 * everything in them at any time. They need a POSIX shell, coreutils or BusyBox, and {@code /proc}.
 */
public final class PlacementFunctions {

  /** The size in bytes from which on reading a file again takes long. */
  public static final long LARGE = 64L << 20;

  /** What {@code stat -c} prints of a file, and which changes with its content. */
  public static final String STATE = "%d:%i:%s:%y";

  /**
   * An environment variable of questions that follow a step. It names a file with a line for each
   * large file that was written: its digest and its {@link #STATE}.
   */
  public static final String WRITTEN = "PLUMB_WRITTEN";

  /*
   * enter PATH [FOLLOW]  makes the directory of PATH the working directory, which cannot be exchanged, and
   *                      sets "$a" to the name in it. With FOLLOW, a link with that name is followed.
   * walk FOLDER [MADE]   makes it the working directory component by component. With MADE, missing ones are
   *                      created, and the function MADE is called in each new one.
   * visit FOLDER [MADE]  as walk, but begins a new path
   * into NAME            makes the directory NAME of the working directory the working directory
   * mine                 whether only root and this user can create entries in the working directory
   * alone                whether the same is true of all directories below it
   * opened               opens the file "$a" as descriptor 3, surely that entry itself and no other file's link.
   *                      A program must be given it (3<&3): mksh keeps descriptors above 2 to itself.
   * contents PATH        prints a file; a link at the path is followed
   * on COMMAND...        runs it with the entry "$a", surely that entry itself, as its last word
   *
   * The kernel reports the working directory: bash keeps its own idea of it. A link is followed only
   * in a directory that is "mine".
   */
  public static final String ENTER =
      """
      no() { printf 'plumb: %s\\n' "$1" >&2; exit 1; }
      here() { h=$(readlink /proc/self/cwd && echo .) || no "/proc is not mounted"; h=${h%??}; }
      mine() { exclusive $(stat -c '%u %g %a %U %G' .); }
      exclusive() {
        [ "$1" = 0 ] || [ -O . ] || return 1
        case $3 in
          *[2367]) return 1 ;;
          *[2367]?)
            [ "$2" = 0 ] || { [ -O . ] && [ "$4" = "$5" ]; } || return 1
            # With an access control list these bits are its mask, and it may name anybody. GNU's ls shows a "+".
            case $(ls -ld --time-style=iso . 2>/dev/null) in '' | ??????????+*) return 1 ;; esac
            ;;
          *) [ "$3" ] ;;
        esac
      }
      alone() { [ -z "$(find . -type d '(' ! -user "$(id -u)" -o -perm -020 -o -perm -002 ')' | head -n 1)" ]; }
      swapped() { no "$1 was replaced by another user during the task"; }
      absent() {
        [ ! -e "$1" ] || no "the directory $1 cannot be entered"
        no "the directory $1 does not exist"
      }
      hop() {
        j=$((j + 1))
        [ $j -le 40 ] || no "too many symbolic links in $p"
        mine || { here; no "${h%/}/$1 is a symbolic link in a directory that other users can write to, so it is not followed; remove it, or run the task as its owner (become_user)"; }
        l=$(readlink -- "./$1" && echo .) || exit 1
        l=${l%??}
      }
      walk() {
        r=${1#/}/ h=
        cd / || exit 1
        while [ "$r" ]; do
          c=${r%%/*} r=${r#*/}
          case $c in
            '' | .) continue ;;
            ..) cd -P .. && here && continue ;;
          esac
          if [ -L "./$c" ]; then
            hop "$c"
            case $l in /*) cd / ;; esac
            r=$l/$r
            here
            continue
          fi
          e=${h%/}/$c made=
          if [ "$2" ] && [ ! -e "./$c" ]; then mkdir -- "./$c" && made=1 || exit 1; fi
          cd -P -- "./$c" 2>/dev/null || absent "$e"
          here
          [ "$h" = "$e" ] || swapped "$e"
          if [ "$made" ]; then
            [ -z "$(ls -A)" ] || swapped "$e"
            "$2" || exit 1
          fi
        done
      }
      visit() { p=$1 j=0; walk "$@"; }
      into() {
        here
        e=${h%/}/$1
        cd -P -- "./$1" && here && [ "$h" = "$e" ] || swapped "$e"
      }
      enter() {
        p=$1 j=0
        while :; do
          a=${p##*/} f=${p%/*}
          f=${f:-/}
          cd -P -- "$f" 2>/dev/null || absent "$f"
          here
          [ "$h" = "$f" ] || { walk "$f"; here; }
          [ "$2" ] && [ -L "./$a" ] || return 0
          hop "$a"
          case $l in
            /*) p=$l ;;
            *) p=${h%/}/$l ;;
          esac
        done
      }
      opened() {
        e=${h%/}/$a
        [ -e "./$a" ] || no "$e does not exist"
        [ -f "./$a" ] || no "$e is not a regular file"
        mine && { command exec 3<"./$a" || exit 1; return; }
        # Opening a pipe, should it be one by now, would block.
        sh -c 'sleep 9; kill "$PPID"' >/dev/null 2>&1 &
        command exec 3<"./$a"
        x=$?
        kill $!
        [ $x = 0 ] || exit 1
        # A single stat: the links that it counts include this name.
        l=$(stat -c %d:%i:%h -- "./$a")
        [ "${l%:*}" = "$(stat -L -c %d:%i /proc/self/fd/3 3<&3)" ] || swapped "$e"
        [ "${l##*:}" = 1 ] || no "$e has several hard links, in a directory that other users can write to"
      }
      contents() { enter "$1" yes; opened; cat <&3; }
      on() {
        if [ -d "./$a" ]; then into "$a"; "$@" .
        else here; opened; "$@" /proc/self/fd/3 3<&3; fi
      }
      """;

  /*
   * place PATH MODE USER GROUP BACKUP FOLLOW ID [WORD...]
   *
   * The caller defines: fill, which writes the content to standard output; received, called with the staged
   * content in "$t"; check, which approves of the file "$1" (the words behind it are WORD...), when "$v" or
   * a WORD states that there is a validation. It sets "$q" to the SHA-256 digest that the old file must have,
   * if any, and "$n" if a mount point may be written into.
   *
   * stage                makes a new directory that nobody else can enter the working directory; "$s" is its
   *                      name in the old one. Not with mkdir -m: BusyBox then changes the mode of whatever has the name.
   * scratch              as stage; when the shell ends, the directory is emptied through descriptor 8, because another
   *                      user may have given its name to another directory, and then removed
   *
   * The content is staged beside its destination when the directory is "mine", else in a new directory that
   * is. Validators check names, so they see the file under its own. An old file is kept by a hard link
   * with a name that cannot be guessed.
   *
   * Each temporary file and directory is noted in a journal before it is created.
   * prune removes those that a process left, because the power failed or the file system became read-only. Another user may
   * have given that name to another directory of root, so prune recognizes its own by the mode 1700, which has no other use.
   * Not by the inode: on some file systems, such as overlays, its number changes with a reboot.
   */
  public static final String PLACE =
      Cleanup.FUNCTIONS
          + Cleanup.JOURNAL
          + "\n"
          + """
      note() {
        case $h$2 in *[[:cntrl:]]*) return 0 ;; esac
        # The directory of another user exists since it has locked the host.
        [ -e "$_journal" ] || ( umask 022; [ ! -O / ] || mkdir -p "${_journal%/*}"; umask 077; true >>"$_journal" )
        [ -O "$_journal" ] && read -r boot </proc/sys/kernel/random/boot_id &&
          printf '%s\\n' "$boot $$ $1 ${h%/}/$2" >>"$_journal" || true
      } 2>/dev/null
      prune() {
        [ -O "$_journal" ] && read -r boot </proc/sys/kernel/random/boot_id || return 0
        set --
        while IFS=' ' read -r b i k f; do
          [ -e "$f" ] || continue
          { [ "$b" = "$boot" ] && [ -d "/proc/$i" ]; } || discard "$k" "$f" || true
          [ ! -e "$f" ] || set -- "$@" "$b $i $k $f"
        done <"$_journal"
        for k; do printf '%s\\n' "$k"; done >"$_journal" || true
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
        x=${o%/*}/$a.$(date -u +%Y%m%dT%H%M%SZ).$(od -An -N5 -tx1 /dev/urandom | tr -d ' \\n')~
        if [ -L "$o" ]; then [ "$s" ] || cp -p -- "$o" "$x"
        else ln -T -- "$o" "$x" 2>/dev/null || { [ -z "$s" ] && cp -p -- "$o" "$x"; }
        fi && [ ! -L "$x" ] || no "the old content of $p could not be kept"
        [ ! -e "$x" ] || printf '%s\\n' "${h%/}/${x##*/}"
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
      """;

  /*
   * merge FOLDER/        moves what it has into the working directory, which may have some of its directories
   *                      already. FOLDER begins with /proc/self/fd/4.
   * move PATH...         moves them into the working directory. mv of uutils 0.0.30 refuses a dangling link.
   *
   * The caller may define met, which is called with each FOLDER/ in the working directory that it is merged into.
   */
  public static final String MERGE =
      """
      met() { :; }
      move() (
        mv -f -- "$@" . 4<&4 2>/dev/null && exit
        for k; do
          if [ -L "$k" ] && ln -fT -- "$k" "./${k##*/}" 4<&4 2>/dev/null; then rm -f -- "$k" 4<&4 || exit
          elif [ -e "$k" ] || [ -L "$k" ]; then mv -f -- "$k" . 4<&4 || exit; fi
        done
      )
      merge() {
        q=$1
        met "$q"
        set --
        for k in "$q"* "$q".[!.]* "$q"..?*; do
          n=${k##*/}
          if [ -d "$k" ] && [ ! -L "$k" ] && [ -d "./$n" ]; then
            (
              if [ -L "./$n" ]; then hop "$n"; cd -P -- "./$n" || exit; else into "$n"; fi
              merge "$k/"
            ) || exit
          elif [ -e "$k" ] || [ -L "$k" ]; then
            set -- "$@" "$k"
            [ $# -lt 500 ] || { move "$@" 4<&4 || exit; set --; }
          fi
        done
        [ $# = 0 ] || move "$@" 4<&4 || exit
      }
      """;

  private PlacementFunctions() {}
}
