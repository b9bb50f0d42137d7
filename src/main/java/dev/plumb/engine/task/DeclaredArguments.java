package dev.plumb.engine.task;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.Arg;
import dev.plumb.value.Canonical;
import dev.plumb.value.Content;
import dev.plumb.value.Credentials;
import dev.plumb.value.FileSource;
import dev.plumb.value.RecordComponents;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Describes a call for the reviewer who must approve it. */
final class DeclaredArguments {

  /** Such arguments often carry credentials that no vault has, so their values are left out. */
  private static final Set<String> CARRIERS =
      Set.of("headers", "body", "env", "environment", "buildArgs", "vars");

  private DeclaredArguments() {}

  /**
   * Returns the module, and a line for each argument that is not at its default.
   *
   * @param hasDiff whether the lines of its file are shown elsewhere
   */
  static String of(ModuleCall<?, ?> call, boolean hasDiff, Redaction redaction) {
    List<String> lines = new ArrayList<>(List.of(call.instance().task().module() + ":"));
    // The arguments can have the lines that "diff: false" hides.
    List<String> shown =
        call.instance().task().inherited().options().diff().orElse(true)
            ? arguments(call.spec())
            : List.of("(hidden by diff: false)");
    shown.stream()
        .filter(line -> !hasDiff || !line.matches("(?s)(content|block): .*"))
        .forEach(line -> lines.add("  " + redaction.filter(line).replace("\n", "\n    ")));
    call.runAs().user().ifPresent(user -> lines.add("become_user: " + user));
    call.delegate().ifPresent(host -> lines.add("delegate_to: " + host));
    if (!call.environment().isEmpty()) {
      // The values are often credentials.
      lines.add("environment: " + new TreeSet<>(call.environment().keySet()));
    }
    return redaction.apply(String.join("\n", lines));
  }

  /** Returns the value of an argument, if the spec has it. */
  static Optional<?> value(Record spec, String argument) {
    for (RecordComponent component : RecordComponents.of(spec.getClass())) {
      Object value = Canonical.component(spec, component);
      Optional<?> found = Optional.empty();
      if (component.isAnnotationPresent(Arg.class)) {
        if (component.getName().equalsIgnoreCase(argument.replace("_", ""))) {
          found = value instanceof Optional<?> optional ? optional : Optional.of(value);
        }
      } else if (value instanceof Value.Entries args) {
        found = args.get(argument);
      } else if (value instanceof Map<?, ?> args) {
        found = Optional.ofNullable(args.get(argument));
      } else if (value instanceof Record group) {
        found = value(group, argument);
      }
      if (found.isPresent()) {
        return found;
      }
    }
    return Optional.empty();
  }

  private static List<String> arguments(Record spec) {
    List<String> lines = new ArrayList<>();
    for (RecordComponent component : RecordComponents.of(spec.getClass())) {
      Object value = Canonical.component(spec, component);
      Arg arg = component.getAnnotation(Arg.class);
      if (arg != null) {
        String text = text(value);
        String usual =
            arg.defaultValue().isEmpty() && value instanceof Boolean ? "false" : arg.defaultValue();
        if (!text.equals(usual)
            && !value.equals(Optional.empty())
            && !value.equals(List.of())
            && !value.equals(Map.of())) {
          lines.add(
              component.getName().replaceAll("(?=[A-Z])", "_").toLowerCase(Locale.ROOT)
                  + ": "
                  + (isCarrier(spec, component, value) ? names(value) : text));
        }
      } else if (value instanceof Map<?, ?> || value instanceof Value.Entries) {
        // The arguments of a module that is declared at run time.
        lines.add(text(value));
      } else if (value instanceof Record group) {
        lines.addAll(arguments(group));
      }
    }
    return lines;
  }

  private static boolean isCarrier(Record spec, RecordComponent component, Object value) {
    Object given = value instanceof Optional<?> optional ? optional.orElseThrow() : value;
    if (given instanceof Boolean || given instanceof Enum<?>) {
      return false;
    }
    // Another argument can say that the value is a password, or the arguments of a build can have
    // one.
    return switch (component.getName()) {
      case "value", "job" ->
          (component.getName().equals("value") || isVariable(spec))
              && RecordComponents.of(spec.getClass()).stream()
                  .anyMatch(other -> Credentials.isName(text(Canonical.component(spec, other))));
      case "args" -> given instanceof Map<?, ?>;
      default -> CARRIERS.contains(component.getName()) || Credentials.isName(component.getName());
    };
  }

  /** The job of cron is the value of a variable if the task sets {@code env}. */
  private static boolean isVariable(Record spec) {
    return RecordComponents.of(spec.getClass()).stream()
        .anyMatch(
            part -> part.getName().equals("env") && Canonical.component(spec, part).equals(true));
  }

  private static String entry(Map.Entry<?, ?> entry) {
    String name = entry.getKey().toString();
    Object value = entry.getValue();
    boolean isHidden =
        value instanceof Value.Entries
            ? CARRIERS.contains(name) || Credentials.isName(name)
            : Credentials.isName(name)
                && !(value instanceof Value.Bool || value instanceof Value.Null);
    return name + ": " + (isHidden ? names(value) : text(value));
  }

  private static String names(Object value) {
    return switch (value) {
      case Optional<?> optional -> names(optional.orElseThrow());
      case Map<?, ?> map -> text(map.keySet());
      case Value.Entries entries -> text(entries.map().keySet());
      default -> "********";
    };
  }

  static String text(Object value) {
    return switch (value) {
      case Optional<?> optional -> optional.map(DeclaredArguments::text).orElse("");
      case Set<?> set -> set.stream().map(DeclaredArguments::text).sorted().toList().toString();
      case Collection<?> list -> list.stream().map(DeclaredArguments::text).toList().toString();
      case Map<?, ?> map ->
          map.entrySet().stream()
              .map(DeclaredArguments::entry)
              .sorted()
              .collect(Collectors.joining(", ", "{", "}"));
      case Value.Entries entries ->
          entries.map().entrySet().stream()
              .map(DeclaredArguments::entry)
              .collect(Collectors.joining(", ", "{", "}"));
      case Value.Items items -> text(items.list());
      case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT);
      case Duration time -> String.valueOf(time.toSeconds());
      case FileSource.OnHost source -> source.path().value();
      case FileSource source -> source.name();
      case Content content -> "(" + content.size() + " bytes)";
      case Record structure
          when structure.toString().startsWith(structure.getClass().getSimpleName() + "[") ->
          RecordComponents.of(structure.getClass()).stream()
              .map(part -> Canonical.component(structure, part))
              .filter(part -> !(part instanceof Boolean))
              .map(DeclaredArguments::text)
              .filter(part -> !part.isEmpty())
              .distinct()
              // A unit has its name as it was written, and in full.
              .reduce((all, part) -> part.startsWith(all + ".") ? part : all + " " + part)
              .orElse("");
      default -> value.toString();
    };
  }
}
