package dev.plumb.builtin.facts;

import dev.plumb.json.JsonReader;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The facts that a host defines itself in {@code NAME.fact}: JSON or INI, or a program that prints
 * them.
 */
final class LocalFacts {

  private static final Pattern SECTION = Pattern.compile("\\[(.+)].*");
  private static final Pattern OPTION = Pattern.compile("([^=:]+?)\\s*[=:]\\s*(.*)");

  private LocalFacts() {}

  /** Returns the facts by NAME. As in Ansible, the value of a broken file describes its problem. */
  static Value of(FactSections host) {
    Map<String, Value> facts = new TreeMap<>();
    host.lines()
        .forEach((section, lines) -> {
          if (section.startsWith("local ")) {
            String path = section.substring("local ".length());
            String name =
                path.substring(path.lastIndexOf('/') + 1, path.length() - ".fact".length());
            String failure = host.first("failed " + path);
            facts.put(
                name,
                failure.isEmpty()
                    ? parse(path, lines)
                    : Value.text(
                        "Failure executing fact script (%s), rc: %s".formatted(path, failure)));
          }
        });
    return Value.map(facts);
  }

  private static Value parse(String path, List<String> lines) {
    return JsonReader.read(String.join("\n", lines))
        .or(() -> ini(lines))
        .orElseGet(
            () -> Value.text("error loading facts as JSON or ini - please check content: " + path));
  }

  /** Reads the dialect of Python's configparser: keys in lower case, and a section DEFAULT. */
  private static Optional<Value> ini(List<String> lines) {
    Map<String, Map<String, String>> sections = new LinkedHashMap<>();
    Map<String, String> current = new LinkedHashMap<>();
    String key = "";
    int keyIndent = 0;
    for (String line : lines) {
      String text = line.strip();
      if (text.isEmpty() || text.startsWith("#") || text.startsWith(";")) {
        continue;
      }
      int indent = line.indexOf(text);
      Matcher section = SECTION.matcher(text);
      Matcher option = OPTION.matcher(text);
      if (!key.isEmpty() && indent > keyIndent) {
        current.merge(key, "\n" + text, String::concat);
      } else if (section.matches()) {
        current = sections.computeIfAbsent(section.group(1), _ -> new LinkedHashMap<>());
        key = "";
      } else if (option.matches() && !sections.isEmpty()) {
        key = option.group(1).toLowerCase(Locale.ROOT);
        keyIndent = indent;
        current.put(key, option.group(2));
      } else {
        return Optional.empty();
      }
    }
    Map<String, String> defaults = sections.getOrDefault("DEFAULT", Map.of());
    sections.remove("DEFAULT");
    sections.values().forEach(options -> defaults.forEach(options::putIfAbsent));
    return Optional.of(Value.of(sections));
  }
}
