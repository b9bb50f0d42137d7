package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyOperators;
import dev.plumb.language.function.python.ScalarMethods;
import dev.plumb.language.function.python.StringMethods;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The lookups {@code ini} and {@code csvfile}. */
final class TableLookups {

  private static final Pattern SECTION = Pattern.compile("\\[(.+)\\].*");
  private static final Pattern REFERENCE = Pattern.compile("%(?:%|\\(([^)]+)\\)s)?");
  private static final String DEFAULT = "DEFAULT";

  /** No value of a file can be this: values have no white space around them. */
  private static final String NO_VALUE = " ";

  private TableLookups() {}

  private static String read(CallArgs options, String otherwise, Surroundings around) {
    String name = options.string("file", otherwise);
    String encoding = options.string("encoding", "utf-8");
    return around
        .controller()
        .find(FileLookups.expanded(name, around), around.folders("files"))
        .filter(_ -> !StringMethods.charset(encoding).equals(StandardCharsets.UTF_8))
        .map(path -> ScalarMethods.decode(around.controller().bytes(path), encoding, "strict"))
        .orElseGet(() -> FileLookups.read(name, around));
  }

  static List<?> ini(Object written, CallArgs args, Surroundings around) {
    LookupTerm term =
        LookupTerm.of(
            written,
            args,
            "type",
            "file",
            "section",
            "re",
            "encoding",
            "default",
            "case_sensitive",
            "allow_no_value",
            "allow_none",
            "interpolation");
    CallArgs options = term.options();
    boolean properties = options.string("type", "ini").equals("properties");
    String section = properties ? DEFAULT : options.string("section", "global");
    String text = read(options, "ansible.ini", around);
    Map<String, Map<String, String>> sections =
        sections(properties ? "[DEFAULT]\n" + text : text, term);
    if (!sections.containsKey(section)) {
      throw PyError.failure("The file has no section \"" + section + "\".");
    }
    Map<String, String> values = new LinkedHashMap<>(sections.getOrDefault(DEFAULT, Map.of()));
    values.putAll(sections.get(section));
    List<String> found =
        values.keySet().stream()
            .filter(key ->
                term.flag("re", false)
                    ? RegexFilters.search(term.key(), key, CallArgs.of(), Matcher::lookingAt)
                    : key.equals(name(term.key(), term)))
            .map(key -> values.getOrDefault(key, ""))
            .map(value ->
                term.flag("interpolation", true) ? interpolated(value, values, term) : value)
            .toList();
    if (found.equals(List.of(NO_VALUE))) {
      return List.of();
    }
    return found.isEmpty() && !term.flag("re", false) ? List.of(options.get("default", "")) : found;
  }

  private static String name(String key, LookupTerm term) {
    return term.flag("case_sensitive", false) ? key.strip() : key.strip().toLowerCase(Locale.ROOT);
  }

  private static Map<String, Map<String, String>> sections(String text, LookupTerm term) {
    Map<String, Map<String, String>> sections = new HashMap<>();
    Map<String, String> values = null;
    String key = null;
    int keyIndent = 0;
    for (String line : text.lines().filter(line -> !line.strip().matches("([#;].*)?")).toList()) {
      int indent = line.length() - line.stripLeading().length();
      Matcher section = SECTION.matcher(line.strip());
      String[] pair = line.split("[=:]", 2);
      if (values != null && key != null && indent > keyIndent) {
        values.merge(key, line.strip(), (first, next) -> first + "\n" + next);
      } else if (section.matches()) {
        values = sections.computeIfAbsent(section.group(1), _ -> new LinkedHashMap<>());
        key = null;
      } else if (values != null && pair.length == 2) {
        key = name(pair[0], term);
        keyIndent = indent;
        if (values.put(key, pair[1].strip()) != null) {
          throw PyError.failure("The file sets \"" + key + "\" twice.");
        }
      } else if (values != null && term.flag("allow_no_value", term.flag("allow_none", false))) {
        values.put(name(line, term), NO_VALUE);
      } else {
        throw PyError.failure("The file has a line that is neither a section nor a value of one.");
      }
    }
    return sections;
  }

  private static String interpolated(String value, Map<String, String> values, LookupTerm term) {
    return REFERENCE
        .matcher(value)
        .replaceAll(reference -> {
          if (reference.group().equals("%%")) {
            return "%";
          }
          String other =
              reference.group(1) == null ? null : values.get(name(reference.group(1), term));
          if (other == null) {
            throw PyError.failure(
                "A value has a \"%\" that names no other value. Set interpolation=false.");
          }
          return Matcher.quoteReplacement(interpolated(other, values, term));
        });
  }

  static List<?> csv(Object written, CallArgs args, Surroundings around) {
    LookupTerm term =
        LookupTerm.of(written, args, "col", "keycol", "default", "delimiter", "file", "encoding");
    String delimiter =
        term.options().string("delimiter", "TAB").replaceFirst("^(TAB|\\\\t)$", "\t");
    if (term.key().isEmpty() || delimiter.length() != 1) {
      throw PyError.failure("It requires a key, and a delimiter of one character.");
    }
    String stop = "\\x{" + Integer.toHexString(delimiter.charAt(0)) + "}";
    Matcher cell =
        Pattern.compile(
                "(?:\"((?:[^\"]++|\"\")*+)\")?([^\\r\\n" + stop + "]*+)(" + stop + "|\\R|\\z)")
            .matcher(read(term.options(), "ansible.csv", around));
    List<Object> row = new ArrayList<>();
    while (cell.find()) {
      row.add(Objects.requireNonNullElse(cell.group(1), "").replace("\"\"", "\"") + cell.group(2));
      if (!cell.group(3).equals(delimiter)) {
        if (PyOperators.item(row, term.integer("keycol", 0)).equals(term.key())) {
          return List.of(PyOperators.item(row, term.integer("col", 1)));
        }
        row.clear();
      }
    }
    if (!term.options().has("default")) {
      return List.of();
    }
    Object fallback = term.options().get("default");
    return fallback instanceof List<?> items ? items : List.of(fallback);
  }
}
