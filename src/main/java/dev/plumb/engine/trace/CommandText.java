package dev.plumb.engine.trace;

import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.Argument;
import dev.plumb.module.ClusterModule;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.restore.RestoreModule;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Describes commands and their results without secrets. Masking covers only the secrets that plumb
 * knows, but a probe may read others from the host: an old password in a file, a private key, a
 * hash. So the output of such probes is replaced by its size. Standard input and the environment of
 * a command are never shown.
 */
record CommandText(Redaction redaction) {

  private static final String HIDDEN = "(hidden by no_log)";
  private static final int MAX_LINES = 20;
  private static final int MAX_LINE_LENGTH = 300;

  /** Masking must see the whole output, because a cut could split a secret. */
  private static final int MAX_BYTES = 1 << 20;

  /** With the digest of a file, anybody could test guesses of a secret in it. */
  private static final Pattern DIGEST = Pattern.compile("\\b[0-9a-f]{32,128}\\b");

  private static final Pattern PASSWORD_HASH =
      Pattern.compile("\\$(?:[0-9][abxy]?|g?y|apr1|argon2id?)\\$[^\\s:]{8,}");

  /**
   * @param call empty for a step of plumb itself
   */
  RoundTrip.Text ofStep(RunAs as, Step step, Exec result, Optional<ModuleCall<?, ?>> call) {
    String command =
        switch (step) {
          case Step.Run run -> run.command().toString();
          case Step.Write write ->
              "write " + write.path() + " (" + write.content().size() + " bytes)";
          case Step.Lock _ -> "take the lock of the host";
          case Step.Await _, Step.Pipe _, Step.Save _, Step.Ask _, Step.Reconnect _ ->
              step.toString();
        };
    return text(as, command, result, call, call.filter(each -> !handlesSecrets(each)).isPresent());
  }

  /**
   * @param call empty for a question of plumb itself, such as the facts
   */
  RoundTrip.Text ofQuestion(
      RunAs as, Command question, Exec result, Optional<ModuleCall<?, ?>> call) {
    // A mergeable command prints a record about its argument, not contents.
    boolean showsOutput =
        call.filter(each -> question.mergeable() || !(handlesSecrets(each) || usesFiles(each)))
            .isPresent();
    return text(as, question.toString(), result, call, showsOutput);
  }

  private static boolean handlesSecrets(ModuleCall<?, ?> call) {
    // Cluster modules read their secrets from the hosts.
    return call.module() instanceof ClusterModule<?, ?>
        || call.module() instanceof RestoreModule
        || call.module().argReader().args().stream().anyMatch(Argument::hasSecret);
  }

  private static <S extends Record, T> boolean usesFiles(ModuleCall<S, T> call) {
    return !call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)
        && call.module() instanceof TaskModule<S, T> module
        && module.footprint(call.spec()).paths().stream()
            .anyMatch(use -> use.access() != PathUse.Access.NEEDS);
  }

  private RoundTrip.Text text(
      RunAs as, String command, Exec result, Optional<ModuleCall<?, ?>> call, boolean showsOutput) {
    String user = as.user().map(UserName::value).orElse("");
    if (call.filter(ModuleCall::noLog).isPresent()) {
      return new RoundTrip.Text(user, HIDDEN, status(result), List.of());
    }
    boolean masksDigests = call.filter(each -> !usesFiles(each) && !handlesSecrets(each)).isEmpty();
    List<String> output = new ArrayList<>();
    Exec known = result instanceof Exec.Unread unread ? unread.end().orElse(result) : result;
    if (known instanceof Exec.Exited(_, Bytes out, Bytes err)) {
      output.addAll(lines("out", out, showsOutput, masksDigests));
      output.addAll(lines("err", err, true, masksDigests));
    } else if (known instanceof Exec.Killed(_, Bytes out, Bytes err)) {
      output.addAll(lines("out", out, showsOutput, masksDigests));
      output.addAll(lines("err", err, true, masksDigests));
    }
    String oneLine = masked(command, masksDigests).strip().replaceAll("\\s*\\n\\s*", " \\\\n ");
    return new RoundTrip.Text(user, shortened(oneLine), status(result), output);
  }

  private String status(Exec result) {
    return switch (result) {
      case Exec.Exited exited -> "status " + exited.status();
      case Exec.Killed killed -> "signal " + killed.signal();
      case Exec.TimedOut _ -> "timed out";
      case Exec.Unread unread ->
          unread.end().map(end -> status(end) + ", ").orElse("") + "output incomplete";
      case Exec.Lost _ -> "connection lost";
    };
  }

  private List<String> lines(String stream, Bytes output, boolean shown, boolean masksDigests) {
    if (output.size() == 0) {
      return List.of();
    }
    if (!shown || output.size() > MAX_BYTES) {
      return List.of(stream + ": (" + output.size() + " bytes, not shown)");
    }
    List<String> all =
        masked(output.utf8().replaceAll("^\0+", "").replaceAll("\0+", "\n"), masksDigests)
            .lines()
            .toList();
    List<String> lines = new ArrayList<>();
    all.stream().limit(MAX_LINES).forEach(line -> lines.add(stream + ": " + shortened(line)));
    if (all.size() > MAX_LINES) {
      lines.add(stream + ": (" + (all.size() - MAX_LINES) + " more lines)");
    }
    return lines;
  }

  private String masked(String text, boolean masksDigests) {
    String masked = PASSWORD_HASH.matcher(redaction.filter(text)).replaceAll(Secret.MASK);
    return masksDigests ? DIGEST.matcher(masked).replaceAll("(digest)") : masked;
  }

  private static String shortened(String line) {
    return line.length() > MAX_LINE_LENGTH ? line.substring(0, MAX_LINE_LENGTH) + " ..." : line;
  }
}
