package dev.plumb.builtin.cluster.mesos;

import dev.plumb.host.systemd.RollingMember;
import dev.plumb.value.RemotePath;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Flags of Mesos by name, for a unit's environment file: {@code MESOS_QUORUM=2}. */
record MesosFlags(Map<String, String> values) {

  MesosFlags {
    values = Collections.unmodifiableMap(new TreeMap<>(values));
    values.forEach((name, value) -> {
      if (!name.matches("[a-z][a-z0-9_]*") || value.contains("\n")) {
        throw new IllegalArgumentException(
            "must have flags with names in lower case, such as quorum, and values of one line,"
                + " but"
                + " one was \"%s\": \"%s\"".formatted(name, value));
      }
    });
  }

  /** Returns the text of the file. Flags on the command line would override it. */
  String text() {
    return values.entrySet().stream()
        .map(e -> "MESOS_" + e.getKey().toUpperCase(Locale.ROOT) + "=" + quoted(e) + "\n")
        .collect(Collectors.joining("", "# Written by plumb.\n", ""));
  }

  private static String quoted(Map.Entry<String, String> flag) {
    String value = flag.getValue();
    return value.matches("[\\w./:,@+-]*")
        ? value
        : "\"" + value.replaceAll("([\"\\\\$`])", "\\\\$1") + "\"";
  }

  /** Returns the flags in the text of a file. */
  static Map<String, String> parse(String text) {
    Map<String, String> found = new TreeMap<>();
    text.lines()
        .filter(line -> line.matches("MESOS_[A-Z0-9_]+=.*"))
        .map(line -> line.substring(6).split("=", 2))
        .forEach(pair ->
            found.put(
                pair[0].toLowerCase(Locale.ROOT),
                pair[1].replaceAll("^\"(.*)\"$", "$1").replaceAll("\\\\(.)", "$1")));
    return found;
  }

  /**
   * Returns the first flag whose value in effect is not the declared one. Mesos reformats JSON, so
   * such a flag is compared with the file.
   *
   * @param before the text of the file, to detect flags that are no longer declared
   */
  Optional<RollingMember.RestartReason> firstDifference(
      Map<String, String> effective, String before) {
    Map<String, String> inFile = parse(before);
    UnaryOperator<String> found =
        name -> (isJson(values.getOrDefault(name, "")) ? inFile : effective).getOrDefault(name, "");
    Optional<RollingMember.RestartReason> other =
        values.entrySet().stream()
            .filter(e -> !MesosValue.same(e.getKey(), found.apply(e.getKey()), e.getValue()))
            .map(e ->
                new RollingMember.RestartReason(
                    e.getKey(),
                    found.apply(e.getKey()).isEmpty() ? "not set" : found.apply(e.getKey()),
                    e.getValue()))
            .findFirst();
    return other.or(() ->
        inFile.entrySet().stream()
            .filter(e -> !values.containsKey(e.getKey()))
            .filter(e ->
                isJson(e.getValue())
                    || MesosValue.same(
                        e.getKey(), effective.getOrDefault(e.getKey(), ""), e.getValue()))
            .map(e -> new RollingMember.RestartReason(e.getKey(), e.getValue(), "not set"))
            .findFirst());
  }

  /**
   * Returns the first flag that differs in the file. A daemon that does not answer at its declared
   * address, because it listens at a former one, shows its flags nowhere else.
   */
  Optional<RollingMember.RestartReason> firstDifferenceInFile(String before) {
    return firstDifference(parse(before), before);
  }

  /**
   * Returns the files that make a running daemon outdated when they are newer. The file of the
   * flags is one of them if only the file shows whether a flag is in effect.
   */
  List<RemotePath> watched(RemotePath settingsFile, List<RemotePath> others) {
    return values.values().stream().anyMatch(MesosFlags::isJson)
        ? Stream.concat(others.stream(), Stream.of(settingsFile)).toList()
        : others;
  }

  private static boolean isJson(String value) {
    return value.startsWith("{") || value.startsWith("[");
  }
}
