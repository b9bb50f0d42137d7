package dev.plumb.project.ansible;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Parses an {@code ansible.cfg} by the rules of Python's configparser. */
final class AnsibleCfg {

  private static final Pattern SECTION = Pattern.compile("\\[(.+)].*");
  private static final Pattern ENTRY = Pattern.compile("([^=:]+)[=:](.*)");

  private AnsibleCfg() {}

  /**
   * Returns the values by {@code SECTION.KEY}.
   *
   * @throws BadInputException if a line is neither a section nor an entry of one
   */
  static Map<String, Value.Text> parse(SourceText source) {
    Map<String, Value.Text> values = new LinkedHashMap<>();
    List<String> sections = new ArrayList<>();
    String section = "";
    String key = "";
    int keyIndent = 0;
    for (int i = 0; i < source.lines().size(); i++) {
      String whole = source.lines().get(i);
      String line = strip(whole.replaceFirst("(?U)(^|\\s);.*", ""));
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      int indent = whole.indexOf(line);
      Place place = new Place(source, i + 1, indent + 1, line.length());
      Matcher header = SECTION.matcher(line);
      Matcher entry = ENTRY.matcher(line);
      Value.Text continued = values.get(key);
      if (continued != null && indent > keyIndent) {
        values.put(key, new Value.Text((continued + " " + line).strip(), false, continued.place()));
      } else if (header.matches()) {
        section = header.group(1);
        sections.add(section);
        key = "";
      } else if (entry.matches() && !section.isEmpty()) {
        key = section + "." + strip(entry.group(1)).toLowerCase(Locale.ROOT);
        keyIndent = indent;
        values.put(
            key,
            new Value.Text(
                strip(entry.group(2)).replaceFirst("^([\"'])(.*)\\1$", "$2"), false, place));
      } else {
        throw new BadInputException(
            "Invalid setting", place, "A line must be [SECTION], or KEY = VALUE below a section.");
      }
    }
    // Each section of the file inherits the entries of this one.
    Map.copyOf(values)
        .forEach((name, value) -> {
          if (name.startsWith("DEFAULT.")) {
            sections.forEach(
                other -> values.putIfAbsent(other + name.substring(name.indexOf('.')), value));
          }
        });
    return values;
  }

  /** Unlike Java, Python strips no-break spaces too. */
  private static String strip(String text) {
    return text.replaceAll("(?U)^\\s++|(?<!\\s)\\s++$", "");
  }
}
