package dev.plumb.module;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.ClusterPlan;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.Warns;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;

/**
 * The pairs of values for law 10, and their trial on the plans of a module that needs a cluster.
 */
public final class Edits {

  private static final HostName HOST = new HostName("node0");

  /** The state that the plans expect, and why they have stopped or warned. */
  private record End<T>(T state, Optional<String> said) {}

  private Edits() {}

  static Map<String, Value> file() {
    LoaderOptions options = new LoaderOptions();
    // Many modules share the same pairs.
    options.setMaxAliasesForCollections(Integer.MAX_VALUE);
    try {
      String text = Files.readString(Path.of("system-tests/ansible/differential/edits.yml"));
      return members(TestValues.value(new Yaml(new SafeConstructor(options)).load(text)));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  static Map<String, Value> members(Value mapping) {
    return ((Value.Entries) mapping).map();
  }

  static Map<String, Value> members(Map<String, Value> mapping, String key) {
    return members(mapping.getOrDefault(key, Value.object()));
  }

  static List<String> names(Map<String, Value> mapping, String key) {
    return mapping.get(key) instanceof Value.Items items
        ? items.list().stream().map(Value::toString).toList()
        : List.of();
  }

  static String argument(String title) {
    return title.split(" ", 2)[0];
  }

  /**
   * Plans each pair from the state of a new host.
   *
   * @return a line for each edit after which the state is another than a new host's
   */
  public static <S extends Record, T> List<String> notSeen(PlumbModule<S, T> module, T fresh) {
    Map<String, Value> entry = members(members(file(), "modules"), module.name());
    assertThat(members(entry, "edits")).isNotEmpty();
    List<String> lines = new ArrayList<>();
    members(entry, "edits")
        .forEach((title, given) -> {
          List<Value> pair = ((Value.Items) given).list();
          Map<String, Value> task = new LinkedHashMap<>(members(entry, "task"));
          pair.stream().skip(2).forEach(more -> task.putAll(members(more)));
          S one = spec(module, task, title, pair.get(0));
          S two = spec(module, task, title, pair.get(1));
          verdict(module, fresh, title, one, two).ifPresent(lines::add);
          if (pair.get(0) instanceof Value.Bool
              && !names(entry, "unnamed").contains(argument(title))) {
            verdict(module, fresh, title + " back", two, one).ifPresent(lines::add);
          }
        });
    return lines;
  }

  private static <S extends Record> S spec(
      PlumbModule<S, ?> module, Map<String, Value> task, String title, Value value) {
    Map<String, Value> arguments = new LinkedHashMap<>(task);
    arguments.put(argument(title), value);
    return new HarnessArgs<>(module).read(Value.map(arguments));
  }

  private static <S extends Record, T> Optional<String> verdict(
      PlumbModule<S, T> module, T fresh, String title, S first, S second) {
    End<T> before = end(module, first, fresh);
    End<T> wanted = end(module, second, fresh);
    End<T> edited = end(module, second, before.state());
    if (before.said().or(wanted::said).isPresent() || before.equals(wanted)) {
      return Optional.of(
          title + ": invalid: " + before.said().or(wanted::said).orElse("the same state"));
    }
    boolean isNoted =
        Creation.all(module, second, before.state()).stream()
            .filter(Creation::exists)
            .flatMap(thing -> thing.arguments().stream())
            .anyMatch(
                each -> each.name().equals(argument(title)) && each.found() != Creation.Found.SAME);
    return edited.state().equals(wanted.state())
        ? Optional.empty()
        : Optional.of(title + ": " + edited.said().orElse(isNoted ? "Edit not applied" : "missed"));
  }

  private static <S extends Record, T> End<T> end(PlumbModule<S, T> module, S spec, T state) {
    return switch (module) {
      case TaskModule<S, T> alone ->
          switch (alone.plan(spec, state)) {
            case Plan.Needed<T>(var _, T expected) -> end(module, spec, expected);
            case Plan.Blocked<T>(Diagnostic why, var _) -> stopped(state, List.of(why));
            case Plan.Refused<T>(Diagnostic why, var _) -> stopped(state, List.of(why));
            default -> stopped(state, Warns.of(alone, spec, state));
          };
      case ClusterModule<S, T> cluster ->
          switch (cluster.plan(Map.of(HOST, spec), Map.of(HOST, state))) {
            case ClusterPlan.Needed<T>(var _, var expected) ->
                end(module, spec, expected.getOrDefault(HOST, state));
            case ClusterPlan.Blocked<T>(Diagnostic why, var _) -> stopped(state, List.of(why));
            case ClusterPlan.Refused<T>(Diagnostic why) -> stopped(state, List.of(why));
            default -> stopped(state, cluster.warnings(Map.of(HOST, spec), Map.of(HOST, state)));
          };
    };
  }

  private static <T> End<T> stopped(T state, List<Diagnostic> said) {
    return new End<>(state, said.stream().map(Diagnostic::summary).findFirst());
  }
}
