package dev.plumb.engine.event;

import dev.plumb.shell.ShellQuote;
import dev.plumb.value.HostName;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A host that keeps changes of a run that has failed or was interrupted. Secrets are masked.
 *
 * @param reason completes "the host keeps its changes, because"
 * @param run the ID of the run whose undo takes them back
 */
public record NotUndone(HostName host, String reason, String run) {

  /** Returns the command that takes the changes of some hosts of the same run back. */
  public static String command(List<NotUndone> hosts) {
    String names = hosts.stream().map(each -> each.host().value()).collect(Collectors.joining(","));
    return "plumb undo %s --partial --limit %s"
        .formatted(hosts.getFirst().run(), ShellQuote.word(names));
  }
}
