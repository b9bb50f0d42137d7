package dev.plumb.transport.shell;

import dev.plumb.remote.Command;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.Sha256;
import java.util.Optional;

/** A {@link Step.Write} as shell text. */
final class WriteScript {

  private static final int BLOCK = 64 * 1024;

  private WriteScript() {}

  /*
   * The content comes with a last word ("ok") behind it. Without it nothing is put in place: the
   * connection broke, or the data is not the promised one. $z is its size in bytes, then the same in blocks
   * and the rest, and for a large file its digest: head copies in small pieces, which takes the host twice as long as dd, and some shells
   * cannot divide numbers of more than 31 bits.
   */
  static final String FUNCTION =
      PlacementFunctions.ENTER
          + PlacementFunctions.PLACE
          + """
          received() {
            set -- $z
            [ -z "$4" ] || printf '%s %s\n' "$4" "$(stat -c STATE -- "$t")" >>"$_d/written"
          }
          unfilled() { no "the new content of $p could not be written"; }
          fill() {
            set -- $z
            if [ "$2" != 0 ] && dd count=0 iflag=fullblock </dev/null >/dev/null 2>&1; then
              dd bs=BLOCK "count=$2" iflag=fullblock 2>/dev/null || unfilled
              shift 2
            fi
            take "$1" || unfilled
            IFS= read -r x || no "the connection ended before all content was transferred"
            [ "$x" = ok ] || no "$x"
          }
          """
              .replace("BLOCK", String.valueOf(BLOCK))
              .replace("STATE", PlacementFunctions.STATE);

  /** The variables of the functions, which would stay exported if the host exported them. */
  private static final String UNSET =
      "( unset a b c d e f g h i j k l m n o p q r s t u v w x y z; ";

  /** Returns the call without redirections. */
  static String call(int job, Step.Write write, String nonce) {
    return UNSET
        + write.validate().map(WriteScript::validation).orElse("v=; ")
        + "z="
        + size(write.content())
        + "; q="
        + write.replaces().map(Sha256::hex).orElse("")
        + (write.intoMountPoint() ? "; n=yes" : "; n=")
        + "; place "
        + ShellQuote.word(write.path().value())
        + " "
        + ShellQuote.word(write.mode().map(Object::toString).orElse(""))
        + " "
        + ShellQuote.word(write.owner().map(Object::toString).orElse(""))
        + " "
        + ShellQuote.word(write.group().map(Object::toString).orElse(""))
        + (write.backup() ? " yes" : " ''")
        + (write.follow() ? " yes " : " '' ")
        + nonce.substring(0, Math.min(12, nonce.length()))
        + job
        + " )";
  }

  private static String size(Content content) {
    long bytes = content.size();
    String digest = bytes < PlacementFunctions.LARGE ? "" : " " + content.sha256();
    return "'%d %d %d%s'".formatted(bytes, bytes / BLOCK, bytes % BLOCK, digest);
  }

  private static String validation(Command command) {
    if (!command.input().equals(Bytes.EMPTY)) {
      throw new IllegalArgumentException("must be a validation without input");
    }
    return "v=yes; check() { "
        + Subshell.text(command, command.words(), Optional.of("\"$1\""))
        + " </dev/null; }; ";
  }
}
