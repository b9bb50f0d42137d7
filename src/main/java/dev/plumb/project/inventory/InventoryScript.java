package dev.plumb.project.inventory;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.json.JsonReader;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs an executable inventory: {@code --list}, and {@code --host NAME} for each host if the output
 * has no {@code _meta}. The output never contains templates.
 */
public final class InventoryScript {

  private static final Duration LIMIT = Duration.ofMinutes(2);

  /** The only key of a string that ansible-inventory marks as no template. */
  private static final String UNSAFE = "__ansible_unsafe";

  private final Path file;
  private final List<String> program;
  private final GroupTree tree;
  private final YamlInventoryReader hosts;
  private final Decryption decryption;
  private final Diagnostics problems;
  private boolean hangs;

  InventoryScript(
      Path file,
      List<String> program,
      GroupTree tree,
      YamlInventoryReader hosts,
      Decryption decryption,
      Diagnostics problems) {
    this.decryption = decryption;
    this.file = file;
    this.program = program;
    this.tree = tree;
    this.hosts = hosts;
    this.problems = problems;
  }

  /** Returns whether the file is an executable program; the x bit alone is often an accident. */
  public static boolean isScript(Path file) {
    if (!Files.isRegularFile(file) || !Files.isExecutable(file)) {
      return false;
    }
    try {
      String beginning = InputFile.signature(InputFile.beginning(file));
      return beginning.startsWith("#!") || beginning.startsWith("\177EL");
    } catch (IOException _) {
      return false;
    }
  }

  void read() {
    Optional<Value> answer = run("--list");
    if (answer.isEmpty()) {
      return;
    }
    if (!(answer.get() instanceof Value.Entries groups)) {
      error("it returned " + answer.get().kind() + " instead of a mapping of groups");
      return;
    }
    Map<String, Value> met = new LinkedHashMap<>();
    groups
        .map()
        .forEach((name, body) -> {
          if (!name.equals("_meta")) {
            group(name, body, met);
          }
        });
    Optional<Value.Entries> meta =
        entries(groups.get("_meta")).flatMap(m -> entries(m.get("hostvars")));
    for (String host : met.keySet()) {
      if (hangs) {
        return; // It would take as long for each host.
      }
      Optional<Value> vars = meta.isPresent() ? meta.get().get(host) : run("--host", host);
      entries(vars).ifPresent(v -> set(tree.host(hosts.name(host)), v));
    }
  }

  private void group(String name, Value body, Map<String, Value> met) {
    GroupTree.Group group = tree.group(name);
    switch (body) {
      case Value.Items members -> members(group, members, met);
      case Value.Entries parts
          when parts.map().keySet().stream().noneMatch(InventoryScript::isPart) -> {
        // Short form: the name is a host, the mapping its variables.
        members(group, Value.texts(List.of(name)), met);
        group.vars.putAll(parts.map());
      }
      case Value.Entries parts -> {
        parts.get("hosts").ifPresent(list -> members(group, list, met));
        entries(parts.get("vars")).ifPresent(vars -> set(group.vars, vars));
        if (parts.get("children").orElse(Value.nothing()) instanceof Value.Items children) {
          for (Value child : children.list()) {
            if (tree.isWithin(name, child.toString())) {
              error("the group \"%s\" contains itself through \"%s\"".formatted(name, child));
            } else {
              tree.group(child.toString());
              group.children.add(child.toString());
            }
          }
        }
      }
      default -> error("group \"" + name + "\" is " + body.kind());
    }
  }

  /** A plugin repeats the variables of earlier sources, which must remain templates. */
  private static void set(Map<String, Value> vars, Value.Entries printed) {
    printed
        .map()
        .forEach(
            (name, value) -> vars.merge(name, value, (old, _) -> old.equals(value) ? old : value));
  }

  private static boolean isPart(String key) {
    return key.equals("hosts") || key.equals("vars") || key.equals("children");
  }

  private void members(GroupTree.Group group, Value list, Map<String, Value> met) {
    if (!(list instanceof Value.Items names)) {
      error("the hosts of group \"" + group.name + "\" are " + list.kind() + " instead of a list");
      return;
    }
    for (Value name : names.list()) {
      met.put(name.toString(), name);
      try {
        hosts.add(group, hosts.name(name.toString()));
      } catch (IllegalArgumentException e) {
        error("a host name " + e.getMessage());
      }
    }
  }

  private static Optional<Value.Entries> entries(Optional<Value> value) {
    return value.flatMap(v -> v instanceof Value.Entries e ? Optional.of(e) : Optional.empty());
  }

  private Optional<Value> run(String... words) {
    List<String> command = new ArrayList<>(program);
    command.addAll(List.of(words));
    String said = String.join(" ", words);
    try {
      LocalProgram.Result result = LocalProgram.run(command, LIMIT, false);
      if (result.status() != 0) {
        String stderr = result.err().strip();
        error(
            "with %s it exited with status %d%s"
                .formatted(
                    said,
                    result.status(),
                    stderr.isEmpty()
                        ? ""
                        : " and printed:\n    " + stderr.replace("\n", "\n    ")));
        return Optional.empty();
      }
      if (result.out().isBlank() && words.length > 1) {
        return Optional.empty();
      }
      Optional<Value> value = JsonReader.read(result.out()).map(this::decrypted);
      if (value.isEmpty()) {
        error("with " + said + " it did not return JSON");
      }
      return value;
    } catch (IOException e) {
      hangs = true;
      error("with " + said + " " + e.getMessage());
      return Optional.empty();
    }
  }

  /** Decrypts values in the form that ansible-inventory gives them. */
  private Value decrypted(Value value) {
    return switch (value) {
      case Value.Entries entries when entries.map().keySet().equals(Set.of(UNSAFE)) ->
          entries.get(UNSAFE).orElseThrow();
      case Value.Entries entries -> {
        Map<String, Value> plain = new LinkedHashMap<>();
        entries.map().forEach((name, inner) -> plain.put(name, decrypted(inner)));
        Place place = new Place(new SourceText(file.toString(), ""), 0, 0, 0);
        yield decryption.decryptJson(plain, place, problems).orElseGet(() -> Value.map(plain));
      }
      case Value.Items items -> Value.list(items.list().stream().map(this::decrypted).toList());
      default -> value;
    };
  }

  private void error(String what) {
    problems.addError(
        "Inventory script failed",
        Place.NONE,
        "The executable inventory \"%s\" failed: %s%s"
            .formatted(file, what, what.contains("\n") ? "" : "."));
  }
}
