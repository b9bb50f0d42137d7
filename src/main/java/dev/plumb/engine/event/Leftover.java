package dev.plumb.engine.event;

import dev.plumb.value.HostName;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Something that a playbook once made on a host and no longer declares.
 *
 * @param task the name of the task that made it
 * @param stays why a prune does not remove it
 */
public record Leftover(
    HostName host, String kind, String name, String task, Optional<String> stays) {
  public Leftover map(UnaryOperator<String> text) {
    return new Leftover(
        host, text.apply(kind), text.apply(name), text.apply(task), stays.map(text));
  }

  public String describe() {
    return kind + " " + name + stays.map(why -> " (stays: " + why + ")").orElse("");
  }
}
