package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The arguments of an import or include that are known before the run.
 *
 * @param fields the entry of the list of tasks
 * @param key its key that names the file or role
 */
record IncludeArgs(DeferredInclude.Kind kind, Fields fields, String key) {

  /** The argument with names of files, which are separated by commas in the result. */
  static final String IGNORED = "ignore_files";

  /** The argument with the extensions of files, which are separated by commas in the result. */
  static final String EXTENSIONS = "extensions";

  /** The arguments that are true or false, which is needed before the run. */
  static final Set<String> FLAGS =
      Set.of("public", "rolespec_validate", "allow_duplicates", "rescuable");

  private static final Set<String> LISTS = Set.of(IGNORED, EXTENSIONS);

  /** Returns an include with the keyword {@code args} among its arguments. */
  static Value.Entries merged(DeferredInclude.Kind kind, Value.Entries entries, String key) {
    Value.Entries more = (Value.Entries) entries.get("args").orElseThrow();
    Value given = entries.get(key).orElseThrow();
    Map<String, Value> args = new LinkedHashMap<>(more.map());
    Map<String, Place> places = new LinkedHashMap<>(more.keyPlaces());
    if (given instanceof Value.Entries own) {
      args.putAll(own.map());
      places.putAll(own.keyPlaces());
    } else {
      args.put(main(kind), given);
      places.put(main(kind), given.place());
    }
    Map<String, Value> task = new LinkedHashMap<>(entries.map());
    task.remove("args");
    task.put(key, new Value.Entries(args, places, false, given.place()));
    return new Value.Entries(task, entries.keyPlaces(), false, entries.place());
  }

  /** Returns whether an argument of {@link #FLAGS} is true. */
  static boolean isSet(Map<String, String> args, String flag, boolean byDefault) {
    return Boolean.parseBoolean(args.getOrDefault(flag, String.valueOf(byDefault)));
  }

  private static String main(DeferredInclude.Kind kind) {
    return kind == DeferredInclude.Kind.ROLE ? "name" : "file";
  }

  /** Returns whether the name of the file or role is known only in the run. */
  static boolean hasTemplate(Value value) {
    return hasTemplate(value, false);
  }

  static boolean hasTemplate(Value value, boolean isTags) {
    return switch (value) {
      case Value.Text text -> text.template();
      case Value.Items items -> isTags && items.list().stream().anyMatch(IncludeArgs::hasTemplate);
      case Value.Entries entries ->
          entries.map().entrySet().stream()
              .filter(arg -> !FLAGS.contains(arg.getKey()))
              .anyMatch(arg -> hasTemplate(arg.getValue(), arg.getKey().equals("tags")));
      default -> false;
    };
  }

  /** Returns an include without one of its arguments. */
  static Value.Entries without(String arg, Value.Entries entries, String key, Value.Entries args) {
    Map<String, Value> others = new LinkedHashMap<>(args.map());
    others.remove(arg);
    Map<String, Value> task = new LinkedHashMap<>(entries.map());
    task.put(key, new Value.Entries(others, args.keyPlaces(), false, args.place()));
    return new Value.Entries(task, entries.keyPlaces(), false, entries.place());
  }

  /** Returns the arguments of the import; a plain value is the main argument. */
  Optional<Map<String, String>> read(LoadContext loading) {
    String main = main(kind);
    if (!(fields.entries().get(key).orElseThrow() instanceof Value.Entries args)) {
      Optional<String> name = fields.name(key);
      if (name.isEmpty() && fields.value(key).isEmpty()) {
        fields.reportError(
            "Missing argument",
            fields.keyPlace(key),
            "\"%s\" requires the name of the file or role to import.".formatted(key));
      }
      return name.map(given -> Map.of(main, given));
    }
    List<String> more =
        switch (kind) {
          case TASKS -> List.of();
          case ROLE ->
              Stream.concat(RoleEntryPoints.ARG_NAMES.stream(), FLAGS.stream().sorted()).toList();
          case VARS ->
              List.of(
                  "name",
                  "dir",
                  "depth",
                  "files_matching",
                  IGNORED,
                  EXTENSIONS,
                  "ignore_unknown_extensions",
                  "hash_behaviour");
        };
    Map<String, String> given = new LinkedHashMap<>();
    Fields inner = loading.fields(args, TaskReader.context(fields.entries()));
    for (String arg : args.map().keySet()) {
      if (LISTS.contains(arg) && more.contains(arg)) {
        given.put(
            arg, inner.texts(arg).stream().map(Value::toString).collect(Collectors.joining(",")));
      } else if (FLAGS.contains(arg) && more.contains(arg)) {
        inner.flag(arg).ifPresent(flag -> given.put(arg, flag.toString()));
      } else if (arg.equals(main) || more.contains(arg)) {
        inner.name(arg).ifPresent(text -> given.put(arg, text));
      } else if (!inner.reportUnsupported(arg)) {
        inner.reportError(
            Unsupported.UNKNOWN_ARGUMENT,
            args.keyPlace(arg),
            "\"%s\" has no argument \"%s\". Valid arguments: %s."
                .formatted(
                    key,
                    arg,
                    String.join(", ", Stream.concat(Stream.of(main), more.stream()).toList())));
      }
    }
    boolean directory = kind == DeferredInclude.Kind.VARS && inner.has("dir");
    if (inner.has(main) == directory) {
      inner.reportError(
          "Missing argument",
          fields.keyPlace(key),
          "\"%s\" requires the argument \"%s\"%s."
              .formatted(key, main, directory ? " or \"dir\", not both" : ""));
    }
    return given.containsKey(directory ? "dir" : main) ? Optional.of(given) : Optional.empty();
  }
}
