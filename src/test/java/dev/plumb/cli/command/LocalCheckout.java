package dev.plumb.cli.command;

import dev.plumb.cli.Cli;
import dev.plumb.cli.run.PlaybookRunner;
import dev.plumb.cli.run.Wiring;
import dev.plumb.engine.RunHooks;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Prompter;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A copy of a project whose only host is this machine. */
record LocalCheckout(Path directory, ByteArrayOutputStream out) {

  static final Path STATE =
      System.getProperty("user.name").equals("root")
          ? Path.of("/var/lib/plumb")
          : Path.of(
              System.getenv()
                  .getOrDefault("XDG_STATE_HOME", System.getenv("HOME") + "/.local/state"),
              "plumb");

  LocalCheckout(Path directory) throws IOException {
    this(Files.createDirectories(directory), new ByteArrayOutputStream());
  }

  void declare(String... tasks) throws IOException {
    Files.writeString(
        directory.resolve("site.yml"),
        "- hosts: all\n  gather_facts: false\n  tasks:\n  - "
            + String.join("\n  - ", tasks)
            + "\n");
  }

  int run(String command, String... options) {
    return plumb(words(command, options).toArray(String[]::new));
  }

  int plumb(String... words) {
    return new Cli(environment()).run(words);
  }

  void repair() throws InterruptedException {
    repair(1);
  }

  void repair(int rounds, String... options) throws InterruptedException {
    WatchCommand command = new WatchCommand(Cli::parse);
    List<String> words = words("watch", options);
    words.add("--repair");
    WatchCommand.Options given = command.options(Cli.parse(words), environment());
    try (WatchedPlaybooks project = command.project(given, environment())) {
      var watcher = project.watcher(given);
      for (int i = 0; i < rounds; i++) {
        watcher.round();
      }
    }
  }

  /** Runs only the apply of a repair, with the options for reports that a watcher keeps from it. */
  int applyRepair(String... options) {
    ProcessEnvironment environment = environment();
    PlaybookCommand.Options given =
        new PlaybookCommand.Apply().options(Cli.parse(words("apply", options)), environment);
    ModuleRegistry modules = Wiring.modules();
    return new PlaybookRunner(given.hosts(), given.reporting(), false, modules, environment)
        .runRound(
            PlaybookCommand.playbooks(given, modules, environment),
            PlaybookCommand.inventory(given, environment),
            RunHooks.NONE.repairing((_, _) -> true),
            _ -> {},
            () -> {});
  }

  String output() {
    return out.toString(StandardCharsets.UTF_8);
  }

  private List<String> words(String command, String... options) {
    out.reset();
    List<String> words =
        new ArrayList<>(
            List.of(
                command,
                directory + "/site.yml",
                "-i",
                "localhost,",
                "-c",
                "local",
                "--lock-timeout",
                "600"));
    words.addAll(List.of(options));
    return words;
  }

  private ProcessEnvironment environment() {
    return ProcessEnvironment.of(
        out,
        out,
        ProcessEnvironment.Terminals.NONE,
        Map.of(),
        directory,
        Optional.empty(),
        Prompter.NONE);
  }
}
