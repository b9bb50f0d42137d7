package dev.plumb.builtin.system;

import dev.plumb.remote.Command;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.util.Map;

/**
 * The note on a host that a user is being created. The account is in six files and its home in
 * many, and the first of them makes the user look complete.
 */
final class UnfinishedUser {

  /*
   * The note has up to three words: "account" or "-"; if the home directory is new, its mode; and
   * "ranges" if the user gets subordinate ids.
   */
  static final String FUNCTIONS =
      """
      note=/var/lib/plumb/unfinished/user.$1
      setting() { sed -n "s/^$1[[:space:]][[:space:]]*//p" /etc/login.defs 2>/dev/null | tail -n 1; }
      mode_for() { printf %o $((0777 & ~0${1:-022})); }
      begin() {
        [ -O / ] || return 0
        ( umask 022; mkdir -p "${note%/*}" && echo "$@" >"$note" ) || exit
        sync -- "$note" 2>/dev/null || :
      }
      """;

  private static final String BEGIN =
      "# note the creation of\n"
          + FUNCTIONS
          + """
          mode=-
          if [ "$HAS_HOME" ] && [ ! -e "${HOME_PATH:-$(useradd -D | sed -n 's/^HOME=//p')/$1}" ]; then
            mode=$(setting HOME_MODE)
            mode=${mode:-$(mode_for "${HOME_UMASK:-$(setting UMASK)}")}
          fi
          begin account "$mode" $RANGES
          """;

  /*
   * It only adds: the account may have been used since. A file of the skeleton is written again if it is
   * missing or has only its beginning. The user does that, because root must not follow the user's links.
   */
  private static final String FINISH =
      "# finish the creation of\n"
          + PlacementFunctions.ENTER
          + FUNCTIONS
          + """
          name=$1 skeleton=$2
          read -r what mode ranges <"$note"
          IFS=: read -r _ _ uid gid _ home _ <<E
          $(getent passwd "$name")
          E
          has() { [ ! -e "$1" ] || cut -d: -f1 "$1" | grep -qxF -e "$name"; }
          listed() { tr ':,' '\\n\\n' <"$1" | grep -cxF -e "$name"; }
          add_range() {
            count=$(setting "SUB_$2_COUNT") first=$(setting "SUB_$2_MIN")
            count=${count:-65536} first=${first:-100000}
            ! has "/etc/$1" && [ "$count" != 0 ] || return 0
            while IFS=: read -r _ from size; do
              [ $((from + size)) -le "$first" ] || first=$((from + size))
            done <"/etc/$1"
            usermod "--add-${1}s" "$first-$((first + count - 1))" -- "$name"
          }
          if [ "$what" = account ]; then
            for x in passwd shadow group gshadow subuid subgid; do
              x=/etc/$x
              [ ! -e "$x.lock" ] || [ -d "/proc/$(tr -cd 0-9 <"$x.lock")" ] || rm -f "$x+" "$x.lock"
            done
            has /etc/shadow || { pwconv && usermod -p '!' -- "$name"; } || exit
            getent group "$gid" >/dev/null || groupadd -g "$gid" -- "$name" || exit
            [ ! -e /etc/gshadow ] || [ "$(listed /etc/gshadow)" -ge "$(listed /etc/group)" ] || grpconv || exit
            [ -z "$ranges" ] || { add_range subuid UID && add_range subgid GID; } || exit
          fi
          [ "${mode:--}" != - ] && [ -d "$home" ] || exit 0
          visit "$home"
          [ ! -O . ] || chown "$uid:$gid" . || exit
          [ "$(stat -c %u .)" = "$uid" ] || exit 0
          chmod "$mode" . || exit
          [ -d "$skeleton" ] || exit 0
          ( cd -- "$skeleton" && find . -mindepth 1 ) | while IFS= read -r file; do
            if [ -L "$file" ] || [ ! -e "$file" ]; then
              [ "$(stat -c %u -- "$file" 2>/dev/null)" != "$uid" ] || continue
            elif [ -d "$file" ]; then
              ( visit "$home/$file"; [ ! -O . ] || chown "$uid:$gid" . ) || continue
            else
              [ -f "$file" ] && [ -f "$skeleton/$file" ] || continue
              head -c "$(stat -c %s -- "$file")" -- "$skeleton/$file" | cmp -s - "$file" || continue
            fi
            printf '%s\\0' "$file"
          done | tar -cf - -C "$skeleton" --no-recursion --null -T - | su -s /bin/sh "$name" -c 'cd && tar -xpf -'
          """;

  private static final String END = "# remove the note about\n" + FUNCTIONS + "rm -f \"$note\"\n";

  private UnfinishedUser() {}

  static Probe<Boolean> probe(UserSpec spec) {
    return Probe.holds(Command.of("test", "-e", "/var/lib/plumb/unfinished/user." + spec.name()));
  }

  static Step begin(UserSpec spec) {
    return new Step.Run(
        Command.shell(BEGIN, spec.name().value())
            .withEnvironment(
                Map.of(
                    "HAS_HOME",
                    spec.createHome() ? "yes" : "",
                    "HOME_PATH",
                    spec.home().map(RemotePath::value).orElse(""),
                    "HOME_UMASK",
                    spec.umask().orElse(""),
                    "RANGES",
                    spec.system() ? "" : "ranges")));
  }

  /** Adds what useradd did not get to. */
  static Step finish(UserSpec spec) {
    return new Step.Run(
        Command.shell(FINISH, spec.name().value(), spec.skeleton().value()).uninterrupted());
  }

  static Step end(UserSpec spec) {
    return new Step.Run(Command.shell(END, spec.name().value()));
  }
}
