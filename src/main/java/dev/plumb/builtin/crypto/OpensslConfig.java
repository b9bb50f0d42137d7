package dev.plumb.builtin.crypto;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Collects the sections of openssl's configuration of a request, as x509v3_config(5) describes
 * them.
 */
final class OpensslConfig {
  private static final String EXTENSIONS = "extensions";

  /** The DER of a value with a short length: its tag, its length and its content. */
  private static final Pattern ENCODED =
      Pattern.compile(
          "(otherName:[\\d.]+;)([01]\\p{XDigit}):[0-7]\\p{XDigit}((?::\\p{XDigit}{2})+)");

  private final Map<String, List<String>> sections = new LinkedHashMap<>();

  /** Adds a section with a distinguished name. A number before each key lets keys repeat. */
  void name(String section, List<Map.Entry<String, String>> parts) {
    List<String> lines = sections.computeIfAbsent(section, _ -> new ArrayList<>());
    for (Map.Entry<String, String> part : parts) {
      if (!part.getKey().matches("[\\w.]+")) {
        throw new IllegalArgumentException(
            "must have parts of a name such as CN or organizationName, but was given \"%s\""
                .formatted(part.getKey()));
      }
      lines.add(line(lines.size() + "." + part.getKey(), part.getValue()));
    }
  }

  /** Adds a section with these keys and values, and returns its name. */
  String section(List<Map.Entry<String, String>> entries) {
    String name = "section" + sections.size();
    sections.put(
        name, entries.stream().map(entry -> line(entry.getKey(), entry.getValue())).toList());
    return name;
  }

  /** Adds an extension, unless it has no values. */
  void extension(String name, boolean critical, List<String> values) {
    if (!values.isEmpty()) {
      sections
          .computeIfAbsent(EXTENSIONS, _ -> new ArrayList<>())
          .add(line(name, (critical ? "critical," : "") + String.join(",", values)));
    }
  }

  /**
   * Returns names such as {@code DNS:example.com} as values. Those that need commas get a section.
   */
  List<String> generalNames(List<String> names) {
    if (names.stream()
        .noneMatch(name -> name.startsWith("dirName:") || ENCODED.matcher(name).matches())) {
      return names;
    }
    List<Map.Entry<String, String>> entries = new ArrayList<>();
    for (String name : names) {
      Matcher encoded = ENCODED.matcher(name);
      String[] parts =
          (encoded.matches()
                  ? "%sIMPLICIT:%dU,FORMAT:HEX,OCTETSTRING:%s"
                      .formatted(
                          encoded.group(1),
                          Integer.parseInt(encoded.group(2), 16),
                          encoded.group(3).replace(":", ""))
                  : name)
              .split(":", 2);
      if (parts.length < 2 || !parts[0].matches("\\w+")) {
        throw new IllegalArgumentException(
            "must have names such as \"DNS:example.com\", but was given \"%s\"".formatted(name));
      }
      entries.add(
          Map.entry(
              parts[0] + "." + entries.size(),
              parts[0].equals("dirName") ? directoryName(parts[1]) : parts[1]));
    }
    return List.of("@" + section(entries));
  }

  /**
   * Adds a section for {@code CN=web,O=Example}, which is written from its last part, and returns
   * its name.
   */
  String directoryName(String written) {
    String separator = written.startsWith("/") ? "/" : ",";
    List<Map.Entry<String, String>> parts =
        Stream.of(written.split("(?<!\\\\)" + separator))
            .filter(part -> !part.isBlank())
            .map(part -> part.replace("\\" + separator, separator).split("=", 2))
            .map(part -> Map.entry(part[0].strip(), part.length > 1 ? part[1].strip() : ""))
            .toList();
    String section = "section" + sections.size();
    name(section, parts.reversed());
    return section;
  }

  /** Returns a constraint with a netmask in place of the length of a prefix. */
  static String withNetmask(String name) {
    Matcher network = Pattern.compile("IP:(.+)/(\\d{1,3})").matcher(name);
    if (!network.matches()) {
      return name;
    }
    int bits = network.group(1).contains(":") ? 128 : 32;
    int length = Integer.parseInt(network.group(2));
    if (length > bits) {
      return name;
    }
    int group = bits == 32 ? 8 : 16;
    return "IP:"
        + network.group(1)
        + "/"
        + IntStream.range(0, bits / group)
            .map(i ->
                (1 << group) - (1 << (group - Math.clamp(length - (long) i * group, 0, group))))
            .mapToObj(part -> Integer.toString(part, bits == 32 ? 10 : 16))
            .collect(Collectors.joining(bits == 32 ? "." : ":"));
  }

  String forRequest() {
    StringBuilder text =
        new StringBuilder(
            "[req]\nprompt = no\nutf8 = yes\nstring_mask = utf8only\ndistinguished_name = dn\n");
    if (sections.containsKey(EXTENSIONS)) {
      text.append("req_extensions = " + EXTENSIONS + "\n");
    }
    sections.forEach((name, lines) -> text.append("[" + name + "]\n" + String.join("", lines)));
    return text.toString();
  }

  private static String line(String key, String value) {
    if (value.matches("(?s).*[\\r\\n].*")) {
      throw new IllegalArgumentException("must have values without line breaks");
    }
    return key + " = " + value.replaceAll("[\\\\$#\"'`]", "\\\\$0") + "\n";
  }
}
