package dev.plumb.builtin.archive;

import dev.plumb.remote.Cleanup;
import dev.plumb.remote.PlacementFunctions;

/** The shell scripts of {@link ArchiveModule}. They read its arguments from the environment. */
final class ArchiveScripts {

  /*
   * An archive of the same files has the same bytes: its names are sorted, and it does not contain
   * the time of packing. So the digest of what would be packed shows whether it is current.
   */
  private static final String PACK =
      """
      space=$IFS
      IFS='
      '
      # Compares a pattern with a path name by name, until one of them ends. "$rest" is left of the pattern.
      agree() {
        rest=$1 z=$2
        while [ "$rest" ] && [ "$z" ]; do
          rest=${rest#/} z=${z#/}
          c=${rest%%/*} e=${z%%/*}
          case $e in $c) ;; *) return 1 ;; esac
          rest=${rest#"$c"} z=${z#"$e"}
        done
      }
      files=
      for x in $PLUMB_PATHS; do
        set -f
        for y in $PLUMB_EXCLUDED; do if agree "$y" "$x" && [ -z "$rest" ]; then continue 2; fi; done
        case $x in
          "$PLUMB_ARCHIVE".*~) continue ;;
          *"$IFS"*) refuse LINE_BREAK "$x" ;;
        esac
        if [ "$x" != "$PLUMB_ARCHIVE" ] && { [ -e "$x" ] || [ -L "$x" ]; }; then files="$files$IFS$x"; fi
      done
      set -f
      set -- $files
      root=
      for x; do
        d=${x%/*}/
        root=${root:-$d}
        while case $d in "$root"*) false ;; esac; do root=${root%/} root=${root%/*}/; done
      done
      squeeze() {
        case $PLUMB_FORMAT in
          gz) gzip -nc ;;
          bz2) bzip2 -c ;;
          xz) xz -T1 -c ;;
          *) cat ;;
        esac
      }
      # tar itself enters the directories, so nobody can exchange one for a link meanwhile; zip would follow links.
      pack() {
        n=$IFS
        IFS=$space
        case $#$PLUMB_FORMAT in
          1gz | 1bz2 | 1xz)
            if [ -f "$1" ] && [ -z "$PLUMB_FORCE" ]; then
              enter "$1" yes
              opened
              squeeze <&3
              return
            fi ;;
        esac
        visit "$root"
        IFS=$n
        x=$(printf %s "${PLUMB_ARCHIVE#"$root"}" | sed 's/[[*?\\]/\\\\&/g')
        set -- '--exclude=.plumb-*' '--exclude=*/.plumb-*' --no-wildcards-match-slash "--exclude=$x" "--exclude=$x.*~"
        for x in $PLUMB_EXCLUDED; do
          if agree "$x" "${root%/}" && [ "$rest" ]; then set -- "$@" "--exclude=${rest#/}"; fi
        done
        for x in $files; do
          for y in $files; do case $x in "$y"/*) continue 2 ;; esac; done
          printf '%s\\n' "${x#"$root"}"
        done | LC_ALL=C sort -u | {
          # The pipe hides a failure, and the archive would lack files. Status 1 means that one changed meanwhile.
          tar -cf - --sort=name --anchored "$@" --verbatim-files-from -T - || [ "$?$PLUMB_REMOVE" = 1 ] || kill -s USR1 $$
        } | if [ "$PLUMB_FORMAT" = zip ]; then
          _exit=
          temporary /var/tmp && mkdir "$_tmp/files" && cd -- "$_tmp/files" && tar -xf - || exit 1
          x=$(find . -name "$(printf '*[\\n\\r]*')" -o ! -type f ! -type d ! -type l)
          [ -z "$x" ] || printf 'plumb: zip cannot pack special files and names with line breaks; use another format for %s\\n' "$x" >&2
          find . -name . -o -print | LC_ALL=C sort | {
            { [ -z "$x" ] && zip -qXy -nw -MM - -@; } || kill -s USR1 $$
          } | cat
        else squeeze; fi
      }
      """;

  /*
   * During a removal, a note lists the files that the archive has. After an interruption, the rest must
   * not be packed: that archive would replace the complete one.
   */
  private static final String NOTE =
      """
      if [ "$(id -u)" = 0 ]; then note=/var/lib/plumb; else note=${XDG_STATE_HOME:-$HOME/.local/state}/plumb; fi
      k=$(stat -L -c '%n %s %y' -- "$PLUMB_ARCHIVE" 2>/dev/null | sha256sum)
      note=$note/archives/${k%% *}.unfinished
      """;

  static final String QUERY =
      "# files of archive\n"
          + PlacementFunctions.ENTER
          + Cleanup.FUNCTIONS
          + "refuse() { printf '%s\\n' \"$@\"; exit 0; }\n"
          + PACK
          + NOTE
          + """
          if [ -e "$note" ]; then
            more=$([ -z "$files" ] || { find "$@" ! -type d -newer "$note" -cnewer "$note"; find "$@" | grep -vxFf "$note"; })
            [ -z "$more" ] || refuse NEW_SINCE_REMOVAL "${more%%"$IFS"*}"
            refuse REMOVED_IN_PART
          fi
          [ "$files" ] || { echo NO_FILES; exit 0; }
          trap 'exit 2' USR1
          for x in $PLUMB_PATHS; do
            [ -L "$x" ] && [ -d "$x" ] || continue
            for y; do [ "$x" != "$y" ] || refuse LINK_TO_DIRECTORY "$x"; done
          done
          for x in ${PLUMB_REMOVE:+$files}; do
            more=$(
              find "$x" -samefile "${PLUMB_ARCHIVE%/*}/." 2>/dev/null
              find "$x" -name '.plumb-*'
              # The wildcards of find match slashes too, so deeper paths are left out.
              for y in $PLUMB_EXCLUDED; do find "$x" -path "$y" ! -path "$(printf %s "$y" | sed 's|[^/][^/]*|*|g')/*"; done
            )
            [ -z "$more" ] || refuse CONTAINS_MORE "${more%%"$IFS"*}"
          done
          [ -f "$PLUMB_ARCHIVE" ] || { echo DIFFERENT; exit 0; }
          new=$(pack "$@" | sha256sum) && old=$(sha256sum <"$PLUMB_ARCHIVE") || exit 2
          if [ "$new" = "$old" ]; then echo SAME; else echo DIFFERENT; fi
          """;

  /** For a file that appeared after the probe. */
  private static final String REFUSE = "refuse() { no \"$2 cannot be packed\"; }\n";

  static final String HOOKS =
      REFUSE
          + "trap 'exit 1' USR1\n"
          + "fill() {\n"
          + PACK
          + """
          pack "$@"
          }
          received() {
            [ -s "$t" ] || no "nothing was packed"
            k=$(date -r . +%s)
          }
          # The archive itself must not change the time of a directory that it contains.
          placed() {
            n=$IFS
            IFS='
          '
            for x in $PLUMB_PATHS; do
              case $h/ in "${x%/}"/*) touch -d "@$k" . ;; esac
            done
            IFS=$n
          }
          """;

  static final String REMOVE =
      "# remove packed files\n"
          + PlacementFunctions.ENTER
          + REFUSE
          + PACK
          + NOTE
          + """
          if [ "$files" ] && [ ! -e "$note" ]; then
            ( umask 077; mkdir -p -- "${note%/*}" && find "$@" >"$note.new" && mv -f -- "$note.new" "$note" ) || exit
            sync -- "$note" 2>/dev/null
          fi
          for x; do ( IFS=$space; enter "$x" && rm -rf --one-file-system -- "./$a" ) || exit; done
          rm -f -- "$note"
          """;

  private ArchiveScripts() {}
}
