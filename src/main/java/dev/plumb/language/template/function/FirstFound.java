package dev.plumb.language.template.function;

import dev.plumb.language.function.LookupException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The function {@code first_found}, with the arguments of Ansible's lookup. */
final class FirstFound {

  private final List<String> names = new ArrayList<>();
  private boolean skip;

  private FirstFound(Value terms) {
    add(terms);
  }

  static Value path(List<Value> args, ExpressionFunction.Caller caller) {
    FirstFound wanted = new FirstFound(args.getFirst());
    List<String> folders =
        caller.folders(Arguments.at(args, 1).map(Value::toString).orElse("files"));
    for (String name : wanted.names) {
      Optional<String> found = caller.controller().find(name, folders);
      if (found.isPresent()) {
        return Value.text(found.get());
      }
    }
    if (wanted.skip) {
      return Value.text("");
    }
    throw new LookupException(
        "None of these files exists: %s. They were searched in:\n    %s\nAdd a file that always exists, or set \"skip\"."
            .formatted(String.join(", ", wanted.names), String.join("\n    ", folders)),
        null);
  }

  private void add(Value term) {
    switch (term) {
      case Value.Items items -> items.list().forEach(this::add);
      case Value.Entries entries -> {
        skip |= entries.get("skip").filter(Value.bool(true)::equals).isPresent();
        List<String> files = texts(entries.get("files")).toList();
        for (String folder :
            texts(entries.get("paths").or(() -> Optional.of(Value.text(".")))).toList()) {
          files.forEach(file -> names.add(folder.equals(".") ? file : folder + "/" + file));
        }
      }
      default -> names.add(term.toString());
    }
  }

  private static Stream<String> texts(Optional<Value> value) {
    return value.stream()
        .flatMap(given ->
            given instanceof Value.Items items
                ? items.list().stream().map(Value::toString)
                : Stream.of(given.toString().split("[,;]")));
  }
}
