package dev.plumb.builtin.pkg.pip;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.json.JsonReader;
import dev.plumb.module.internal.PythonPackages;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What pip reports.
 *
 * @param installed versions by name
 * @param outdated versions on offer for packages with a newer one; only if the task asks for the
 *     latest
 * @param requirements the lines of the file, if the task names one and it exists
 * @param conditionalsMet whether all requirements with markers or extras are met, if pip reports it
 * @param included the other files that the requirements come from
 */
record PipState(
    boolean hasPip,
    Map<String, String> installed,
    Map<String, List<String>> outdated,
    Optional<List<String>> requirements,
    Optional<Boolean> conditionalsMet,
    List<RemotePath> included) {

  PipState(
      boolean hasPip,
      Map<String, String> installed,
      Map<String, List<String>> outdated,
      Optional<List<String>> requirements) {
    this(hasPip, installed, outdated, requirements, Optional.empty(), List.of());
  }

  /** A line of a requirements file that names no package. */
  private static final String SETTING =
      "(-i|-f|--((extra-)?index-url|no-index|find-links|trusted-host|pre|require-hashes|(no|only|prefer)-binary))\\b.*";

  private static final Pattern INDEX_OPTION =
      Pattern.compile(
          "(?<!\\S)(--no-index|--pre|(-i|-f|--(extra-)?index-url|--find-links)[\\s=]+\\S+)(?!\\S)");

  private static final ShellScript QUERY = ShellScript.of(PipState.class, "pip-state-query.sh");

  static Probe<PipState> probe(PipModule.Spec spec) {
    List<String> words = new ArrayList<>();
    words.add(spec.pip());
    words.add(String.valueOf(spec.state() == PipModule.State.LATEST));
    words.add(spec.requirements().orElse(""));
    // The newest version is that of the same index that the package comes from.
    words.addAll(
        INDEX_OPTION
            .matcher(
                spec.extraArgs().filter(_ -> spec.state() == PipModule.State.LATEST).orElse(""))
            .results()
            .flatMap(option -> Stream.of(option.group().strip().split("\\s+")))
            .toList());
    Command question =
        QUERY
            .command(words.toArray(String[]::new))
            .withTimeout(Duration.ofMinutes(5))
            .withEnvironment(
                Map.of(
                    "PLUMB_CONDITIONAL",
                    spec.packages().stream()
                        .filter(one -> PipRequirement.of(one).isConditional())
                        .collect(Collectors.joining("\n")),
                    "PLUMB_LATEST",
                    spec.packages().stream()
                        .filter(one ->
                            spec.state() == PipModule.State.LATEST
                                && PipRequirement.of(one).isKnown())
                        .collect(Collectors.joining("\n")),
                    "PLUMB_NO_DEPS",
                    spec.extraArgs().orElse("").contains("--no-dep") ? "yes" : ""));
    return Probe.of(spec.chdir().map(question::inFolder).orElse(question), PipState::parse);
  }

  static Reading<PipState> parse(Exec.Exited answer) {
    String[] parts = answer.out().split("\0", 4);
    if (!answer.succeeded()) {
      return Reading.unreadable("pip could not be asked: " + answer.err().strip());
    }
    Optional<List<String>> file =
        parts[0].isEmpty()
            ? Optional.empty()
            : Optional.of(
                parts[0]
                    .lines()
                    .skip(1)
                    .map(line ->
                        line.replaceFirst("(^|\\s+)#.*$", "")
                            .replaceAll("--hash[= ]\\S+|\\\\$", "")
                            .strip())
                    .filter(line -> !line.isEmpty() && !line.matches(SETTING))
                    .toList());
    if (parts.length < 2 || parts[1].isBlank()) {
      return Reading.of(new PipState(false, Map.of(), Map.of(), file));
    }
    return Reading.of(
        new PipState(
            true,
            versions(parts[1], "version"),
            parts.length < 3 || parts[2].isBlank() ? Map.of() : offers(parts[2]),
            file,
            parts.length < 4 || parts[3].isBlank()
                ? Optional.empty()
                : Optional.of(parts[3].strip().equals("met")),
            parts[0]
                .lines()
                .filter(line -> line.startsWith("#included /"))
                .map(line -> RemotePath.of(line.substring(line.indexOf('/'))))
                .toList()));
  }

  /** Reads pip's list of the newest versions, and lines such as {@code name:2.0, 1.5} after it. */
  private static Map<String, List<String>> offers(String text) {
    String[] parts = text.split("\n#versions ");
    Map<String, List<String>> offers = new TreeMap<>();
    versions(parts[0], "latest_version").forEach((name, one) -> offers.put(name, List.of(one)));
    for (int i = 1; i < parts.length; i++) {
      String[] line = parts[i].strip().split(":", 2);
      offers.put(PythonPackages.normal(line[0]), List.of(line[1].split(", ")));
    }
    return offers;
  }

  /** Returns whether pip may upgrade a package. It lists versions from the newest to the oldest. */
  boolean hasNewer(PipRequirement wanted) {
    String now = installed.getOrDefault(wanted.name(), "");
    return outdated.getOrDefault(wanted.name(), List.of()).stream()
        .takeWhile(version -> !PipRequirement.isAtMost(version, now))
        .anyMatch(version -> !wanted.excludesNewer(version));
  }

  private static Map<String, String> versions(String json, String key) {
    Map<String, String> versions = new TreeMap<>();
    if (JsonReader.read(json).orElse(Value.nothing()) instanceof Value.Items items) {
      for (Value item : items.list()) {
        if (item instanceof Value.Entries entry) {
          versions.put(
              PythonPackages.normal(entry.get("name").orElse(Value.text("")).toString()),
              entry.get(key).orElse(Value.text("")).toString());
        }
      }
    }
    return versions;
  }

  static Diagnostic noPip(PipModule.Spec spec) {
    return Diagnostic.error(
        "No pip on the host",
        "There is no program %s on the host. Install the package python3-pip in an earlier task."
            .formatted(spec.pip().isEmpty() ? "pip3" : spec.pip()));
  }

  static Diagnostic noRequirements(PipModule.Spec spec) {
    return Diagnostic.error(
        "File does not exist",
        "There is no file %s on the host.".formatted(spec.requirements().orElseThrow()));
  }
}
