package dev.plumb.cli.option;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;

/**
 * A cluster project that uses the playbooks of the installed plumb. Its {@code playbooks} is a link
 * that is the same on every machine, through one in {@code .plumb} that each command sets. See
 * docs/adr/0190-linked-projects.md.
 */
public final class LinkedProject {

  public static final Path PLAYBOOKS = Path.of("playbooks");

  /** The project's own playbook, which imports the cluster's. */
  public static final String SITE = "site.yml";

  private static final Path INSTALLED = ProjectDirectory.NAME.resolve("installed");

  private LinkedProject() {}

  /** Returns whether the working directory is such a project. */
  public static boolean isHere(ProcessEnvironment environment) {
    Path link = environment.workingDirectory().resolve(PLAYBOOKS);
    try {
      return Files.isSymbolicLink(link)
          && Files.readSymbolicLink(link).equals(INSTALLED.resolve(PLAYBOOKS));
    } catch (IOException _) {
      return false;
    }
  }

  /** Makes the working directory such a project. */
  public static void create(ProcessEnvironment environment) {
    try {
      Files.createSymbolicLink(
          environment.workingDirectory().resolve(PLAYBOOKS), INSTALLED.resolve(PLAYBOOKS));
    } catch (IOException e) {
      throw notLinked(e);
    }
    follow(environment);
  }

  /** Leads the project in the working directory, if it is linked, to the plumb that runs. */
  public static void follow(ProcessEnvironment environment) {
    if (!isHere(environment) || environment.home().isEmpty()) {
      return;
    }
    Path home = environment.home().get().toAbsolutePath().normalize();
    Path link = environment.workingDirectory().resolve(INSTALLED);
    try {
      if (!Files.isSymbolicLink(link) || !Files.readSymbolicLink(link).equals(home)) {
        // Another command may read it meanwhile.
        Path next =
            ProjectDirectory.create("", environment)
                .resolve("installed." + ProcessHandle.current().pid());
        Files.deleteIfExists(next);
        Files.move(Files.createSymbolicLink(next, home), link, StandardCopyOption.ATOMIC_MOVE);
      }
    } catch (IOException e) {
      throw notLinked(e);
    }
  }

  private static BadInputException notLinked(IOException cause) {
    return new BadInputException(
        "Playbooks not linked",
        "This project reaches the playbooks of plumb through the link %s, which cannot be set: %s. The project's directory must be writable, and %s must be yours."
            .formatted(INSTALLED, cause.getMessage(), ProjectDirectory.NAME));
  }
}
