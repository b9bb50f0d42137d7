package dev.plumb.lab;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** An entry of {@code interruptions.yml}, which describes the fields. */
record InterruptionCase(String name, Value.Entries fields) {

  static final Path FILES = Path.of("src/test/resources/generated");

  static List<InterruptionCase> all() throws IOException {
    return mapping(Files.readString(FILES.resolve("interruptions.yml"))).map().entrySet().stream()
        .map(entry -> new InterruptionCase(entry.getKey(), (Value.Entries) entry.getValue()))
        .toList();
  }

  Optional<String> field(String key) {
    return fields.get(key).map(Value::toString);
  }

  String task() {
    return field("task").orElseThrow();
  }

  /** Returns the name under which the task calls its module, which is its first key. */
  String module() {
    return mapping(task()).map().keySet().iterator().next();
  }

  private static Value.Entries mapping(String yaml) {
    return (Value.Entries)
        YamlReader.read(new SourceText("cases", yaml), new Diagnostics()).orElseThrow();
  }
}
