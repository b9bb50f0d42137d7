package dev.plumb.report;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Results that are shown together, because they differ only in their hosts. Problems are equal if
 * only the names and addresses of their hosts differ in them.
 */
public final class EqualResults {

  /** The addresses in errors of connections. */
  private static final Pattern ADDRESS = Pattern.compile("\\([^()]*, port \\d+\\)");

  /** Equal results of some hosts; one of them represents all. */
  public record Group(TaskResult result, List<HostName> hosts) {

    /** Returns what follows the names of its hosts. */
    public String arrow() {
      return result.scope().arrow();
    }

    /** Returns the problem, with a note if it names one of several hosts. */
    public Optional<Diagnostic> problem() {
      return result
          .problem()
          .map(found ->
              hosts.size() > 1 && name(result).matcher(found.detail()).find()
                  ? found.withDetail(
                      "%s\n\nThis is the error of %s. The errors of the other hosts name them instead."
                          .formatted(found.detail(), result.host()))
                  : found);
    }
  }

  /** In the order of the play, not of arrival. */
  private final Map<HostName, List<TaskResult>> waiting = new LinkedHashMap<>();

  /** Sets the order of the hosts. */
  public void startPlay(List<HostName> hosts) {
    waiting.clear();
    hosts.forEach(host -> waiting.put(host, new ArrayList<>()));
  }

  public void add(TaskResult result) {
    waiting.computeIfAbsent(result.host(), _ -> new ArrayList<>()).add(result);
  }

  /** Returns the groups in the order of their first host, and forgets them. */
  public List<Group> take() {
    return take(EqualResults::outcome);
  }

  /** As {@link #take()}, for a report that shows only a part of a result without a problem. */
  public List<Group> take(Function<TaskResult, Object> shown) {
    List<Group> groups =
        groupBy(waiting.values().stream().flatMap(List::stream), result -> key(result, shown));
    waiting.values().forEach(List::clear);
    return groups;
  }

  /** Returns the groups in the order of their first result, which also agree in a further part. */
  static List<Group> group(Stream<TaskResult> results, Function<TaskResult, Object> part) {
    return groupBy(
        results, result -> List.of(key(result, EqualResults::outcome), part.apply(result)));
  }

  private static List<Group> groupBy(
      Stream<TaskResult> results, Function<TaskResult, List<Object>> key) {
    // A loop may have equal items, so a host can be in a group several times.
    Map<List<Object>, LinkedHashMap<HostName, TaskResult>> groups = new LinkedHashMap<>();
    results.forEach(result ->
        groups
            .computeIfAbsent(key.apply(result), _ -> new LinkedHashMap<>())
            .putIfAbsent(result.host(), result));
    return groups.values().stream()
        .map(equal -> new Group(equal.firstEntry().getValue(), List.copyOf(equal.keySet())))
        .toList();
  }

  private static List<Object> key(TaskResult result, Function<TaskResult, Object> shown) {
    return List.of(
        result.play(),
        result.task(),
        result.place(),
        result.item(),
        result.scope(),
        result.effects(),
        result.status(),
        result.excuse(),
        result
            .problem()
            .<Object>map(problem -> problemKey(result, problem))
            .orElseGet(() -> shown.apply(result)));
  }

  private static Object outcome(TaskResult result) {
    return List.of(
        result.differences().stream().map(TaskResult.PropertyChange::withoutTime).toList(),
        result.message(),
        result.result());
  }

  private static List<Object> problemKey(TaskResult result, Diagnostic problem) {
    String withoutName = name(result).matcher(problem.detail()).replaceAll("");
    return List.of(problem.summary(), problem.place(), ADDRESS.matcher(withoutName).replaceAll(""));
  }

  /** Finds the name of the host in a text, but not in longer names. */
  private static Pattern name(TaskResult result) {
    return Pattern.compile("(?<![\\w-])" + Pattern.quote(result.host().value()) + "(?![\\w-])");
  }
}
