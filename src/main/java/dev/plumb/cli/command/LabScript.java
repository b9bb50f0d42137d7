package dev.plumb.cli.command;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.Signals;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Runs the script that manages the lab, as a child process on the same terminal. */
public final class LabScript {

  private static final String INVENTORY = "inventory/lab.yml";
  private static final String DEFAULT_NAME = "default";
  private static final String DEFAULT_RELEASE = "12";
  private static final String DEFAULT_DIRECTORY = "/var/lib/plumb-lab";

  private LabScript() {}

  /** Returns the name of the lab: that of the option, of PLUMB_LAB, or of the default lab. */
  static String name(Optional<String> option, ProcessEnvironment environment) {
    String variable = environment.variables().getOrDefault("PLUMB_LAB", "");
    return option.orElse(variable.isEmpty() ? DEFAULT_NAME : variable);
  }

  /**
   * Returns the inventory of a lab. The script writes one for every lab except the default lab in
   * the default directory and on the default release, whose inventory is in the repository.
   */
  static String inventoryFile(String name, ProcessEnvironment environment) {
    String directory = environment.variables().getOrDefault("PLUMB_LAB_DIR", "");
    Path root = Path.of(directory.isEmpty() ? DEFAULT_DIRECTORY : directory);
    if (!name.equals(DEFAULT_NAME)) {
      return root.resolve("labs").resolve(name).resolve("inventory.yml").toString();
    }
    Path written = root.resolve("inventory.yml");
    boolean differs =
        !directory.isEmpty() || hasAnotherRelease(root) || Files.exists(root.resolve("image"));
    return differs && Files.exists(written) ? written.toString() : INVENTORY;
  }

  private static boolean hasAnotherRelease(Path lab) {
    try {
      return !Files.readString(lab.resolve("release")).strip().equals(DEFAULT_RELEASE);
    } catch (IOException _) {
      // The script, too, takes the default then.
      return false;
    }
  }

  /** Runs {@code lab/lab WORDS} to its end and returns its exit status. */
  public static int run(List<String> words, ProcessEnvironment environment) {
    Path script =
        environment
            .findFile("lab/lab")
            .orElseThrow(() ->
                new BadInputException(
                    "Lab script not found",
                    "The script lab/lab exists neither in the working directory nor next to"
                        + " plumb. The sources and the tar file of plumb contain it."));
    return run(script, words, Process::waitFor, environment);
  }

  /**
   * Runs the script that came with plumb: the working directory has a change that nobody has read.
   */
  static int runOwn(List<String> words, ProcessEnvironment environment) {
    return environment
        .home()
        .map(home -> run(home.resolve("lab/lab"), words, LabScript::passingOnTerm, environment))
        .orElseGet(() -> run(words, environment));
  }

  private interface Waiting {
    int of(Process script) throws InterruptedException;
  }

  /** A shell runs its trap only after its current command, so that must end too. */
  private static int passingOnTerm(Process script) throws InterruptedException {
    Signals term =
        Signals.on(
            List.of("TERM"),
            () -> {
              List<ProcessHandle> stages = script.descendants().toList();
              script.destroy();
              stages.forEach(ProcessHandle::destroy);
            });
    try {
      return script.waitFor();
    } finally {
      term.restore();
    }
  }

  private static int run(
      Path script, List<String> words, Waiting waiting, ProcessEnvironment environment) {
    List<String> command = new ArrayList<>();
    command.add(environment.workingDirectory().resolve(script).toString());
    command.addAll(words);
    environment.out().flush();
    // The script receives Ctrl-C as well; plumb waits until the script has handled it.
    Signals ctrlC = Signals.on(List.of("INT"), () -> {});
    try {
      return waiting.of(new ProcessBuilder(command).inheritIO().start());
    } catch (IOException e) {
      throw new BadInputException(
          "Lab script failed", "The lab script cannot be run: " + e.getMessage() + ".");
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return ExitStatus.INTERRUPTED.number();
    } finally {
      ctrlC.restore();
    }
  }
}
