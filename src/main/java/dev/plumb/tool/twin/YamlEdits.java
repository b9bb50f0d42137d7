package dev.plumb.tool.twin;

import dev.plumb.tool.twin.Edit.Kind;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares two versions of a file of plays, tasks or variables by their data. Comments, quotes, the
 * order, names and tags make no edit.
 */
final class YamlEdits {
  private static final List<String> OF_PLAY =
      List.of("pre_tasks", "tasks", "post_tasks", "handlers");
  private static final List<String> OF_BLOCK = List.of("block", "rescue", "always");
  private static final Pattern INCLUDE =
      Pattern.compile("(\\w+\\.\\w+\\.)?(include|(import|include)_(tasks|role|playbook|vars))");
  private static final Pattern META = Pattern.compile("(\\w+\\.\\w+\\.)?meta");
  private static final Pattern GUARD = Pattern.compile("\\b(creates|removes)[=:]");

  /**
   * @param data is equal for parts that do the same
   */
  private record Part(Edit edit, List<Object> data) {}

  private final ChangedFile file;
  private final List<Part> parts = new ArrayList<>();

  private YamlEdits(ChangedFile file, Value document) {
    this.file = file;
    if (document instanceof Value.Entries variables) {
      addVariables(variables);
    } else {
      addItems(document, List.of());
    }
  }

  static List<Edit> between(ChangedFile file, Value before, Value after) {
    List<Part> former = new YamlEdits(file, before).parts;
    List<Part> present = new YamlEdits(file, after).parts;
    Map<List<Object>, Integer> unmatched = new HashMap<>();
    former.forEach(part -> unmatched.merge(part.data(), 1, Integer::sum));
    Set<String> names = variables(present).collect(Collectors.toSet());
    List<Edit> edits = new ArrayList<>();
    for (Part part : present) {
      if (unmatched.merge(part.data(), -1, Integer::sum) < 0) {
        edits.add(part.edit());
      }
    }
    variables(former)
        .filter(name -> !names.contains(name))
        .distinct()
        .forEach(name -> edits.add(new Edit(Kind.REMOVED_VARIABLE, file, Set.of(), name)));
    return edits;
  }

  static boolean isPlaybook(Value document) {
    return mappings(document)
        .anyMatch(item ->
            item.map().keySet().stream()
                .anyMatch(key -> key.equals("hosts") || key.endsWith("import_playbook")));
  }

  private static Stream<String> variables(List<Part> parts) {
    return parts.stream()
        .map(Part::edit)
        .filter(edit -> edit.kind() == Kind.VARIABLE)
        .map(Edit::name);
  }

  private static Stream<Value.Entries> mappings(Value list) {
    return items(list).filter(Value.Entries.class::isInstance).map(Value.Entries.class::cast);
  }

  private static Stream<Value> items(Value list) {
    return list instanceof Value.Items items ? items.list().stream() : Stream.empty();
  }

  private void addVariables(Value.Entries variables) {
    variables
        .map()
        .forEach((name, value) ->
            add(Kind.VARIABLE, Set.of(variables.keyPlace(name).line()), name, name, value));
  }

  /**
   * @param around the keywords of the enclosing blocks
   */
  private void addItems(Value list, List<Object> around) {
    mappings(list)
        .forEach(item -> {
          if (item.get("hosts").isPresent()) {
            addPlay(item);
          } else if (item.get("block").isPresent()) {
            addLists(item, OF_BLOCK, List.of(around, without(item, OF_BLOCK)));
          } else {
            addTask(item, around);
          }
        });
  }

  private void addLists(Value.Entries item, List<String> keys, List<Object> around) {
    keys.forEach(key -> item.get(key).ifPresent(list -> addItems(list, List.of(around, key))));
  }

  private void addPlay(Value.Entries play) {
    Value hosts = play.get("hosts").orElseThrow();
    Map<String, Value> keywords = without(play, OF_PLAY);
    Optional<Value> roles = Optional.ofNullable(keywords.remove("roles"));
    if (keywords.get("vars") instanceof Value.Entries variables) {
      keywords.remove("vars");
      addVariables(variables);
    }
    add(Kind.PLAY, lines(play), play.get("name").orElse(hosts).toString(), keywords);
    roles.stream()
        .flatMap(YamlEdits::items)
        .forEach(role ->
            add(
                Kind.INCLUDE,
                Set.of(role.place().line()),
                target(role),
                hosts,
                role instanceof Value.Entries entry ? without(entry, List.of("role")) : Map.of(),
                target(role)));
    addLists(play, OF_PLAY, List.of());
  }

  private void addTask(Value.Entries task, List<Object> around) {
    Map<String, Value> keywords = without(task, List.of());
    // Tasks notify a handler by its name.
    if (around.contains("handlers") || file.name().matches("(.*/)?handlers/.*")) {
      task.get("name").ifPresent(name -> keywords.put("name", name));
    }
    Optional<String> include =
        keywords.keySet().stream().filter(INCLUDE.asMatchPredicate()).findAny();
    if (include.isPresent()) {
      add(
          Kind.INCLUDE,
          lines(task),
          target(task.get(include.get()).orElseThrow()),
          around,
          keywords);
    } else if (keywords.keySet().stream().noneMatch(META.asMatchPredicate())) {
      add(
          GUARD.matcher(keywords.toString()).find() ? Kind.GUARDED_TASK : Kind.TASK,
          lines(task),
          task.get("name")
              .map(Value::toString)
              .orElse(keywords.keySet().stream().findFirst().orElse("")),
          around,
          keywords);
    }
  }

  private static String target(Value argument) {
    return (argument instanceof Value.Entries given
            ? Stream.of("role", "name", "file", "dir")
                .flatMap(key -> given.get(key).stream())
                .findFirst()
                .orElse(Value.text(""))
            : argument)
        .toString()
        .replaceFirst("^(name|file)=(\\S+).*", "$2");
  }

  private static Map<String, Value> without(Value.Entries item, List<String> keys) {
    Map<String, Value> rest = new LinkedHashMap<>(item.map());
    Stream.concat(keys.stream(), Stream.of("name")).forEach(rest::remove);
    if (!String.valueOf(rest.get("tags")).contains("never")) {
      rest.remove("tags");
    }
    return rest;
  }

  /** A key that is merged from an anchor has the anchor's line. */
  private static Set<Integer> lines(Value.Entries item) {
    int first = item.place().line();
    return Stream.concat(
            Stream.of(first), item.keyPlaces().values().stream().map(place -> place.line()))
        .filter(line -> line >= first)
        .collect(Collectors.toSet());
  }

  private void add(Kind kind, Set<Integer> lines, String name, Object... data) {
    parts.add(new Part(new Edit(kind, file, lines, name), List.of(kind, List.of(data))));
  }
}
