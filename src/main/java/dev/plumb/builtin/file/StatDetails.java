package dev.plumb.builtin.file;

import dev.plumb.host.files.DigestAlgorithm;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;

/** The results of {@code stat} that need further programs. */
final class StatDetails {

  private static final ShellScript QUERY = ShellScript.of(StatDetails.class, "stat-details.sh");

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

  private static final List<String> TIMES = List.of("atime", "mtime", "ctime");

  private StatDetails() {}

  static Probe<Map<String, Value>> probe(StatSpec spec) {
    String wanted =
        (spec.follow() ? "L" : "")
            + (spec.getMime() ? "m" : "")
            + (AnsibleRule.FRACTIONAL_TIMES.appliesTo(spec.language()) ? "t" : "")
            + (spec.getAttributes() ? "a" : "")
            + (spec.getSelinuxContext() ? "c" : "");
    String path = spec.path().value();
    return Probe.output(Command.ofMergeable(QUERY.command(wanted).words(), path))
        .map(out -> parse(spec, out.substring(0, out.length() - path.length() - 1)))
        .and(
            spec.getMd5()
                ? DigestAlgorithm.MD5.probeIfReadable(spec.path())
                : Probe.constant(Optional.<String>empty()),
            (details, md5) -> {
              Map<String, Value> all = new TreeMap<>(details);
              md5.ifPresent(digits -> all.put("md5", Value.text(digits)));
              return all;
            });
  }

  private static Map<String, Value> parse(StatSpec spec, String printed) {
    Map<String, String> lines = new HashMap<>();
    printed
        .lines()
        .map(line -> line.split(" ", 2))
        .forEach(line -> lines.put(line[0], line[line.length - 1]));
    Map<String, Value> details = new TreeMap<>();
    if (lines.containsKey("blocks")) {
      String[] numbers = lines.get("blocks").split(" ");
      details.putAll(blocks(numbers));
      for (int i = 4; i < numbers.length; i++) {
        details.put(TIMES.get(i - 4), FileAttributes.exactTime(numbers[i]));
      }
    }
    if (spec.getMime()) {
      details.putAll(mime(lines.getOrDefault("mime", "")));
    }
    if (spec.getAttributes()) {
      details.putAll(attributes(lines.getOrDefault("attributes", "")));
    }
    if (lines.containsKey("context")) {
      details.put("selinux_context", Value.texts(List.of(lines.get("context").split(":", 4))));
    }
    return details;
  }

  /** Reads the number and the size of blocks, and the major and minor number of a device. */
  private static Map<String, Value> blocks(String[] numbers) {
    long minor = Long.parseLong(numbers[3], 16);
    return Map.of(
        "blocks", Value.number(Long.parseLong(numbers[0])),
        "disk_usage_bytes", Value.number(Long.parseLong(numbers[0]) * 512),
        "block_size", Value.number(Long.parseLong(numbers[1])),
        "device_type",
            Value.number(
                (Long.parseLong(numbers[2], 16) << 8) | (minor & 0xff) | ((minor >> 8) << 20)));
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
