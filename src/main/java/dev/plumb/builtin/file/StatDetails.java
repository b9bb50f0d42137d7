package dev.plumb.builtin.file;

import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;

/** The results of {@code stat} that cost a further program, and that a task must ask for. */
final class StatDetails {

  // Without -L, file describes a link; it opens neither pipes nor devices.
  private static final String MIME =
      """
      # file
      if command -v file >/dev/null; then file -b --mime $2 -- "$1"; fi
      """;

  // Links, special files and many file systems have no attributes; fewer have versions.
  private static final String ATTRIBUTES =
      """
      # lsattr
      [ -f "$1" ] || [ -d "$1" ] || exit 0
      [ "$2" ] && [ -L "$1" ] && set -- "$(readlink -f -- "$1")"
      out=$(lsattr -vd -- "$1" 2>&1) || out=$(lsattr -d -- "$1" 2>&1) && { echo "$out"; exit; }
      echo "$out" | grep -Eq 'not supported|Inappropriate ioctl' || { echo "$out" >&2; exit 1; }
      """;

  /** Ansible's names of the letters of lsattr. */
  private static final Map<Character, String> NAMES =
      Map.ofEntries(
          Map.entry('A', "noatime"),
          Map.entry('C', "nocow"),
          Map.entry('D', "dirsync"),
          Map.entry('E', "encrypted"),
          Map.entry('I', "indexed"),
          Map.entry('N', "inline"),
          Map.entry('S', "synchronous"),
          Map.entry('T', "blockroot"),
          Map.entry('a', "append"),
          Map.entry('c', "compressed"),
          Map.entry('d', "nodump"),
          Map.entry('e', "extents"),
          Map.entry('i', "immutable"),
          Map.entry('j', "journalled"),
          Map.entry('s', "zero"),
          Map.entry('t', "notail"),
          Map.entry('u', "undelete"));

  private StatDetails() {}

  static Probe<Map<String, Value>> probe(StatSpec spec) {
    return Probe.combine(
        spec.getMime()
            ? ask(MIME, spec).map(StatDetails::mime)
            : Probe.constant(Map.<String, Value>of()),
        spec.getAttributes()
            ? ask(ATTRIBUTES, spec).map(StatDetails::attributes)
            : Probe.constant(Map.<String, Value>of()),
        (mime, attributes) -> {
          Map<String, Value> both = new LinkedHashMap<>(mime);
          both.putAll(attributes);
          return both;
        });
  }

  private static Probe<String> ask(String script, StatSpec spec) {
    return Probe.output(Command.shell(script, spec.path().value(), spec.follow() ? "-L" : ""));
  }

  /** Reads {@code text/plain; charset=us-ascii}. */
  private static Map<String, Value> mime(String printed) {
    String[] parts =
        (printed.matches("\\S+; charset=\\S+") ? printed : "unknown; charset=unknown")
            .split("; charset=");
    return Map.of("mimetype", Value.text(parts[0]), "charset", Value.text(parts[1]));
  }

  /** Reads {@code [VERSION] ----i---e--- PATH}, or nothing. */
  private static Map<String, Value> attributes(String printed) {
    String[] words = printed.strip().split("\\s+");
    boolean hasVersion = words[0].matches("\\d+");
    String flags = words[hasVersion ? 1 : 0].replace("-", "");
    return Map.of(
        "version", hasVersion ? Value.text(words[0]) : Value.nothing(),
        "attr_flags", Value.text(flags),
        "attributes",
            Value.list(
                flags
                    .chars()
                    .mapToObj(letter -> NAMES.get((char) letter))
                    .filter(Objects::nonNull)
                    .map(Value::text)
                    .toList()));
  }
}
