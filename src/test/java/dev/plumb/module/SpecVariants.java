package dev.plumb.module;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.value.Content;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Specs that are generated from the examples of a module's arguments. */
public final class SpecVariants {
  private SpecVariants() {}

  /** Returns a valid spec, followed by those that differ from it in one argument or source. */
  public static <S extends Record> List<S> of(PlumbModule<S, ?> module) {
    List<Argument> args = module.argReader().args();
    HarnessArgs<S> reader = new HarnessArgs<>(module);
    Map<String, String> required = new TreeMap<>();
    args.stream()
        .filter(Argument::required)
        .forEach(arg -> required.put(arg.name(), arg.example()));
    // Examples are not rendered here.
    required.replaceAll((_, example) -> example.endsWith(".pub')}") ? "ssh-ed25519 AAAA" : example);
    Map<String, String> base =
        IntStream.rangeClosed(0, 3)
            .boxed()
            .flatMap(more -> valid(reader, args, required, more).stream())
            .findFirst()
            .orElse(required);
    Set<S> specs = new LinkedHashSet<>();
    read(reader, base).ifPresent(specs::add);
    for (Argument arg : args) {
      List<String> values =
          new ArrayList<>(
              List.of(
                  arg.example(),
                  arg.example().replaceFirst("[a-z]", "q"),
                  "true",
                  "false",
                  "absent",
                  "7"));
      values.stream()
          .flatMap(value -> read(reader, with(base, arg, value)).stream())
          .forEach(specs::add);
    }
    base.values().forEach(name -> reader.withFile(name, Content.utf8("edited")));
    read(reader, base).ifPresent(specs::add);
    return List.copyOf(specs);
  }

  private static Optional<Map<String, String>> valid(
      HarnessArgs<?> reader, List<Argument> args, Map<String, String> given, int more) {
    return more == 0
        ? read(reader, given).map(_ -> given)
        : args.stream()
            .flatMap(arg -> valid(reader, args, with(given, arg, arg.example()), more - 1).stream())
            .findFirst();
  }

  private static Map<String, String> with(Map<String, String> given, Argument arg, String value) {
    Map<String, String> all = new TreeMap<>(given);
    all.put(arg.name(), value);
    return all;
  }

  private static <S extends Record> Optional<S> read(
      HarnessArgs<S> reader, Map<String, String> given) {
    StringBuilder yaml = new StringBuilder();
    given.forEach((name, value) -> yaml.append(name).append(":\n").append(value.indent(2)));
    try {
      return Optional.of(reader.read(given.isEmpty() ? "{}" : yaml.toString()));
    } catch (BadInputException | AssertionError _) {
      return Optional.empty();
    }
  }
}
