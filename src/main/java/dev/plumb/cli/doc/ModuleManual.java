package dev.plumb.cli.doc;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Value;
import dev.plumb.yaml.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The documentation of a module beside its arguments, from the resource {@code modules/NAME.yml}.
 *
 * @param notes paragraphs on behaviour that the arguments do not explain
 * @param returns descriptions by returned key; several keys are separated by commas, and a dot
 *     leads to a nested key
 * @param differences sentences on where the module behaves differently from Ansible's
 * @param unsupported reasons by argument of Ansible's module, or by {@code argument=choice}
 * @param examples tasks, the simplest first
 */
record ModuleManual(
    List<String> notes,
    Map<String, String> returns,
    List<String> differences,
    Map<String, String> unsupported,
    List<String> examples) {

  private static final Set<String> SECTIONS =
      Set.of("notes", "returns", "differences", "unsupported", "examples");

  /** Returns the manual, which is empty for a module without a resource. */
  static ModuleManual of(String module) {
    Map<String, Value> sections = read("modules/" + module + ".yml");
    return new ModuleManual(
        paragraphs(sections.get("notes")),
        texts(sections.get("returns")),
        paragraphs(sections.get("differences")),
        texts(sections.get("unsupported")),
        sections.get("examples") instanceof Value.Text tasks
            ? Stream.of(tasks.text().split("\n\n(?=- )")).map(task -> task.strip() + "\n").toList()
            : List.of());
  }

  /** Returns the differences, followed by a sentence for each unsupported argument. */
  List<String> allDifferences() {
    return Stream.concat(
            differences.stream(),
            unsupported.entrySet().stream()
                .map(entry ->
                    "Not supported: %s. %s".formatted(code(entry.getKey()), entry.getValue())))
        .toList();
  }

  /** Formats names that commas separate as Markdown code. */
  static String code(String names) {
    return "`" + names.replace(", ", "`, `").replace("=", ": ") + "`";
  }

  private static Map<String, Value> read(String resource) {
    try (InputStream file = ModuleManual.class.getResourceAsStream(resource)) {
      if (file == null) {
        return Map.of();
      }
      Diagnostics problems = new Diagnostics();
      String yaml = new String(file.readAllBytes(), StandardCharsets.UTF_8);
      if (YamlReader.read(new SourceText(resource, yaml), problems).orElse(Value.nothing())
              instanceof Value.Entries sections
          && SECTIONS.containsAll(sections.map().keySet())) {
        return sections.map();
      }
      throw new IllegalStateException(
          "%s must be a mapping of %s: %s".formatted(resource, SECTIONS, problems.all()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static List<String> paragraphs(@Nullable Value section) {
    return section instanceof Value.Items list
        ? list.list().stream().map(ModuleManual::text).toList()
        : List.of();
  }

  private static Map<String, String> texts(@Nullable Value section) {
    Map<String, String> texts = new LinkedHashMap<>();
    if (section instanceof Value.Entries mapping) {
      mapping.map().forEach((key, value) -> texts.put(key, text(value)));
    }
    return texts;
  }

  private static String text(Value value) {
    if (value instanceof Value.Text text) {
      return text.text().strip();
    }
    throw new IllegalStateException("Not a string, perhaps for its colon: " + value);
  }
}
