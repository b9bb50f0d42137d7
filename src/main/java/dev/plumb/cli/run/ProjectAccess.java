package dev.plumb.cli.run;

import dev.plumb.engine.session.Connector;
import dev.plumb.fleet.files.ProjectCopy;
import dev.plumb.fleet.relay.TargetFiles;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Target;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * The control machine as a fleet's worker has it: each answer is the submitter's, from the copy of
 * the project, or an error. The submitter tries a run with it first, and relays the run after any
 * such error.
 *
 * @param machine reads the copy
 */
public record ProjectAccess(ControllerAccess machine, ProjectCopy paths, String hostName)
    implements ControllerAccess {

  /** Returns a connector for SSH only, which finds the keys and host keys of the project. */
  Connector restrict(Connector connector) {
    return new Connector() {
      @Override
      public RemoteHost to(Target target) {
        if (target.kind() != Target.Kind.SSH) {
          throw paths.unavailable("a local connection to " + target.host());
        }
        return connector.to(
            TargetFiles.moved(
                target,
                file ->
                    paths.covers(Path.of(file)) && Files.exists(paths.locate(Path.of(file)))
                        ? local(file)
                        : file));
      }

      @Override
      public String ask(String text, boolean hidden) {
        throw paths.unavailable("an answer from the user");
      }
    };
  }

  private String local(String path) {
    return paths.locate(Path.of(path)).toString();
  }

  private String local(String path, String folder) {
    return paths.locate(Path.of(folder).resolve(path)).toString();
  }

  private String named(String local) {
    return paths.absolute(Path.of(local)).toString();
  }

  @Override
  public Redaction redaction() {
    return machine.redaction();
  }

  @Override
  public Optional<String> env(String name) {
    throw paths.unavailable("the environment variable " + name);
  }

  @Override
  public String password(String path, String folder, int length, VaryingValues varying) {
    throw paths.unavailable("the generated password in " + path);
  }

  @Override
  public String updateSecret(String path, String folder, UnaryOperator<String> change) {
    return password(path, folder, 0, VaryingValues.FRESH);
  }

  @Override
  public String download(UrlRequest request) {
    throw paths.unavailable("the content of a URL");
  }

  @Override
  public String output(String command, String folder) {
    throw paths.unavailable("the output of a local command");
  }

  @Override
  public Optional<PathStatus> status(String path, boolean follow) {
    return machine.status(local(path), follow);
  }

  @Override
  public List<String> names(String directory) {
    return machine.names(
        paths.locateListing(Path.of(directory), name -> name.getNameCount() == 1).toString());
  }

  @Override
  public Bytes bytes(String path) {
    return machine.bytes(local(path));
  }

  @Override
  public Instant now() {
    return machine.now();
  }

  @Override
  public String file(String path, String folder) {
    return machine.file(local(path, folder), folder);
  }

  @Override
  public String file(String path, List<String> folders) {
    return file(find(path, folders).orElse(path), folders.getLast());
  }

  @Override
  public Optional<String> find(String path, List<String> folders) {
    return folders.stream()
        .map(folder -> local(path, folder))
        .filter(file -> Files.isRegularFile(Path.of(file)))
        .findFirst()
        .map(this::named);
  }

  @Override
  public List<String> matching(String pattern, List<String> folders) {
    Path name = Path.of(pattern).getFileName();
    for (String base : name == null ? List.<String>of() : folders) {
      Path directory = Path.of(base).resolve(pattern).resolveSibling("");
      // Like the system, this needs each directory that ".." leaves again.
      if (Path.of(pattern).isAbsolute() || Files.isDirectory(paths.locate(Path.of(base)))) {
        Path local =
            paths.locateListing(
                directory, FileSystems.getDefault().getPathMatcher("glob:" + name)::matches);
        if (Files.isDirectory(local)) {
          return machine.matching(String.valueOf(name), List.of(local.toString())).stream()
              .map(this::named)
              .toList();
        }
      }
    }
    return List.of();
  }

  @Override
  public String realPath(String path, String folder) {
    Path top = Path.of(machine.realPath("", paths.folder().toString()));
    return named(top.relativize(Path.of(machine.realPath(local(path, folder), folder))).toString());
  }
}
