package dev.plumb.transport.shell;

import dev.plumb.remote.Command;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.Sha256;
import java.util.Optional;

/** A {@link Step.Write} as shell text. */
final class WriteScript {

  private static final int BLOCK = 64 * 1024;

  private WriteScript() {}

  static final ShellScript FUNCTION =
      ShellScript.of(WriteScript.class, "write.sh")
          .with("BLOCK", String.valueOf(BLOCK))
          .with("STATE", PlacementFunctions.STATE);

  /** Returns the call without redirections. */
  static String call(int job, Step.Write write, String nonce) {
    return "( unexport; "
        + write.validate().map(WriteScript::validation).orElse("has_validation=; ")
        + "content_size="
        + size(write.content())
        + "; old_digest="
        + write.replaces().map(Sha256::hex).orElse("")
        + (write.intoMountPoint() ? "; into_mount_point=yes" : "; into_mount_point=")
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
    return "has_validation=yes; check() { "
        + Subshell.text(command, command.words(), Optional.of("\"$1\""))
        + " </dev/null; }; ";
  }
}
