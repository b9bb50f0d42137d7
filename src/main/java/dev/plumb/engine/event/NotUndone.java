package dev.plumb.engine.event;

import dev.plumb.shell.ShellQuote;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * A host that keeps changes of a run that has failed or was interrupted. Secrets are masked.
 *
 * @param reason completes "the host keeps its changes, because"
 * @param run the ID of the run whose undo takes them back
 * @param isMasked whether reports mask a part of its command
 */
public record NotUndone(HostName host, String reason, String run, boolean isMasked) {

  public NotUndone(HostName host, String reason, String run) {
    this(host, reason, run, false);
  }

  public NotUndone maskedBy(UnaryOperator<String> mask) {
    return new NotUndone(
        host,
        reason,
        run,
        command(List.of(this)).flatMap(line -> PrintedCommands.ifExact(line, mask)).isEmpty());
  }

  /** Returns the sentence that ends with {@link #command}. */
  public static String advice(List<NotUndone> hosts) {
    return command(hosts)
        .map("To undo: "::concat)
        .orElse(
            "To take the changes back, undo the run %s partially, and only there."
                .formatted(hosts.getFirst().run()));
  }

  /** Returns the command that takes the changes of some hosts of the same run back. */
  public static Optional<String> command(List<NotUndone> hosts) {
    String names = hosts.stream().map(each -> each.host().value()).collect(Collectors.joining(","));
    return Optional.of(
            "plumb undo %s --partial --limit %s"
                .formatted(hosts.getFirst().run(), ShellQuote.word(names)))
        .filter(_ -> hosts.stream().noneMatch(NotUndone::isMasked));
  }
}
