package dev.plumb.engine.event;

import dev.plumb.value.HostName;
import java.util.List;
import java.util.Optional;

/**
 * What tells a result from others of the same task and host.
 *
 * @param delegate the host on which the task acts, if that is another one
 * @param includeItems the labels of the items of the includes around the task, outermost first
 * @param includeNames the same for people, without the other values of an item
 * @param subject the path or name that a task without a name manages
 */
public record ResultScope(
    Optional<HostName> delegate,
    List<String> includeItems,
    List<String> includeNames,
    Optional<String> subject) {

  public static final ResultScope NONE =
      new ResultScope(Optional.empty(), List.of(), List.of(), Optional.empty());

  public ResultScope {
    includeItems = List.copyOf(includeItems);
    includeNames = List.copyOf(includeNames);
  }

  /** Returns what follows the names of the hosts whose task it is. */
  public String arrow() {
    return delegate.map(host -> " -> " + host).orElse("");
  }

  /** Returns what follows the name and the item of the task. */
  public String inclusion() {
    return includeNames.isEmpty() ? "" : " (included for " + String.join(" / ", includeNames) + ")";
  }
}
