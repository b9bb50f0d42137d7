package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.ReportFile;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import picocli.CommandLine.ParseResult;

/**
 * {@code plumb test --base}. The user's process only starts lab/lib/twins.sh. That runs the same
 * command once for each stage, in a view of the control machine, and they share the files of one
 * directory.
 */
record TwinCommand(ParseResult given, ProcessEnvironment environment) {
  static final String BASE = "--base";

  /** The hidden option that names the stage of a process. */
  static final String STAGE = "--twin-stage";

  static final String STRICT = "--fail-untested";

  /** Returns the project's settings for a stage, and the variables of the test. */
  List<String> defaults(List<String> settings) {
    List<String> words = new ArrayList<>(settings);
    // A fork has no vault password, and a program that prints it cannot reach its store.
    for (int at = words.size() - 2; at >= 0; at--) {
      if (Set.of("--vault-password-file", "--vault-id").contains(words.get(at))
          && !isPlainFile(words.get(at + 1).replaceFirst("^[^/]*@", ""))) {
        words.subList(at, at + 2).clear();
      }
    }
    // The base gets its own variables, and those of the working tree.
    boolean isBase = Flags.text(given, STAGE).filter(stage -> stage.startsWith("base")).isPresent();
    for (Path file :
        List.of(
            files().path("vars"),
            isBase ? TwinStage.SHARED.resolve("vars.yml") : TwinStage.SHARED)) {
      if (Files.isRegularFile(file)) {
        words.addAll(List.of("--extra-vars", "@" + file));
      }
    }
    return words;
  }

  private boolean isPlainFile(String name) {
    Path file =
        Path.of(name.replaceFirst("^~/", environment.variables().getOrDefault("HOME", "") + "/"));
    return Files.isRegularFile(file) && !Files.isExecutable(file);
  }

  Path playbook() {
    return Path.of(Flags.positionals(given).getFirst());
  }

  TestFiles files() {
    return TestFiles.of(playbook());
  }

  String revision() {
    return Flags.text(given, BASE).orElseThrow();
  }

  /** Starts the test, and returns its exit status. */
  int start(List<LabSystem> systems) {
    for (String option : List.of("--disturb", "--connection")) {
      if (Flags.has(given, option)) {
        throw Flags.invalid(option, "cannot be combined with " + BASE);
      }
    }
    if (systems.size() > 1) {
      throw Flags.invalid("--release", "must name one release with " + BASE);
    }
    if (!Files.isRegularFile(playbook())) {
      throw Flags.invalid(BASE, "requires a playbook, but %s is none".formatted(playbook()));
    }
    List<ReportFile> reports = reporting().files();
    TestCommand.requireRoot(given.originalArgs(), "");
    List<String> words = new ArrayList<>(List.of("--name", lab(), "twins"));
    words.addAll(List.of("--base", revision()));
    words.addAll(systems.getFirst().options());
    files().warnOfUnread(List.of("vars", "prepare", "verify"), environment);
    words.addAll(List.of("--vars", files().path("vars").toString(), "--subject", subject()));
    words.addAll(List.of("--sources", files().directory().resolve("sources.txt").toString()));
    files().find("prepare").ifPresent(file -> words.addAll(List.of("--prepare", file.toString())));
    reports.stream()
        .filter(report -> !report.isPrinted())
        .forEach(report -> words.addAll(List.of("--result", report.path().toString())));
    if (Flags.has(given, "--keep")) {
      words.add("--keep");
    }
    words.add("--");
    words.addAll(program());
    words.addAll(given.originalArgs());
    return LabScript.runOwn(words, environment);
  }

  ReportOptions reporting() {
    return ReportOptions.ofFiles(Flags.all(given, "--report"), environment).forReview();
  }

  /** A project keeps its lab, because the kept state has the addresses of the twins in it. */
  private String lab() {
    String own = environment.variables().getOrDefault("PLUMB_LAB", "");
    return (own.isEmpty() ? "" : own.substring(0, Math.min(own.length(), 16)) + "-")
        + "twins-"
        + Bytes.utf8(environment.workingDirectory().toString()).sha256().hex().substring(0, 8);
  }

  /** Returns a digest of all in the command that the state after the base depends on. */
  private String subject() {
    List<Object> parts = new ArrayList<>(List.of(ProcessEnvironment.version(), playbook()));
    given.matchedOptions().stream()
        .filter(option ->
            !Set.of(BASE, STRICT, "--report", "--keep", "--color", "--ignore")
                .contains(option.longestName()))
        .forEach(option -> parts.add(option.longestName() + option.originalStringValues()));
    return Bytes.utf8(parts.toString()).sha256().hex();
  }

  /** Returns how this process was started: the launcher could rebuild plumb in each view. */
  private List<String> program() {
    try {
      List<String> words =
          List.of(
              new String(Files.readAllBytes(Path.of("/proc/self/cmdline")), StandardCharsets.UTF_8)
                  .split("\0", -1));
      int main = words.indexOf("dev.plumb.cli.Main");
      return main > 0
          ? words.subList(0, main + 1)
          : List.of(environment.home().orElseThrow().resolve("plumb").toString());
    } catch (IOException _) {
      throw new BadInputException("Linux required", "Twins are containers, which need Linux.");
    }
  }
}
