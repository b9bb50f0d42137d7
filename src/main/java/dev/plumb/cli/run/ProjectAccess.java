package dev.plumb.cli.run;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.fleet.files.ProjectFiles;
import dev.plumb.function.ControllerAccess;
import dev.plumb.remote.Target;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * Gives expressions access to the files of the project, which are the same on all workers of a
 * fleet, and to nothing else of the machine.
 */
final class ProjectAccess implements ControllerAccess {

  private final ControllerAccess machine;
  private final ProjectFiles files;

  ProjectAccess(ControllerAccess machine, Path folder) {
    this.machine = machine;
    this.files = new ProjectFiles(folder);
  }

  /**
   * Returns the target if it is reached over SSH.
   *
   * @throws BadInputException if it is the machine itself
   */
  static Target requireRemote(Target target) {
    if (target.kind() != Target.Kind.SSH) {
      throw new BadInputException(
          "Control machine not available",
          "A task uses the control machine, which only a relayed run (--relay) can do.");
    }
    return target;
  }

  private static IllegalArgumentException unavailable(String what) {
    return new IllegalArgumentException(
        what + " of the control machine are available only in a relayed run (--relay).");
  }

  private String checked(String path) {
    if (!files.contain(path)) {
      throw new IllegalArgumentException(
          "The file \"%s\" is hidden or outside the working directory, so workers do not get it."
              .formatted(path));
    }
    return path;
  }

  @Override
  public Redaction redaction() {
    return machine.redaction();
  }

  @Override
  public Optional<String> env(String name) {
    throw unavailable("Environment variables");
  }

  @Override
  public String password(String path, String folder, int length) {
    throw unavailable("Generated passwords");
  }

  @Override
  public String updateSecret(String path, String folder, UnaryOperator<String> change) {
    throw unavailable("Generated passwords");
  }

  @Override
  public String download(UrlRequest request) {
    throw unavailable("URLs");
  }

  @Override
  public Optional<PathStatus> status(String path, boolean follow) {
    return machine.status(checked(path), follow);
  }

  @Override
  public List<String> names(String directory) {
    return machine.names(checked(directory));
  }

  @Override
  public Bytes bytes(String path) {
    return machine.bytes(checked(path));
  }

  @Override
  public Instant now() {
    return machine.now();
  }

  @Override
  public String output(String command, String folder) {
    throw unavailable("Commands");
  }

  @Override
  public String file(String path, String folder) {
    return machine.file(checked(Path.of(folder).resolve(path).toString()), folder);
  }

  @Override
  public String file(String path, List<String> folders) {
    return file(find(path, folders).orElse(path), folders.getLast());
  }

  @Override
  public Optional<String> find(String path, List<String> folders) {
    return machine.find(path, folders).map(this::checked);
  }

  @Override
  public List<String> matching(String pattern, List<String> folders) {
    return machine.matching(pattern, folders).stream().map(this::checked).toList();
  }

  @Override
  public String realPath(String path, String folder) {
    return checked(machine.realPath(path, folder));
  }
}
