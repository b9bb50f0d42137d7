package dev.plumb.fleet.files;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Collection;
import java.util.NavigableSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * The part of the submitter's files that a {@link Bundle} has. Tasks use the submitter's paths, and
 * get the submitter's answer or an error.
 *
 * @param folder where this process has the files
 * @param origin where the submitter has them
 * @param omitted the relative paths that exist only there
 * @param submitted the attributes of the files there
 * @param refusals receives each error too, because the caller may hide it
 */
public record ProjectCopy(
    Path folder,
    Path origin,
    NavigableSet<String> omitted,
    Value.Entries submitted,
    Consumer<Diagnostic> refusals)
    implements ControlPaths {

  @Override
  public Path absolute(Path path) {
    Path whole = folder.resolve(path);
    // ".." leads from a copy into the directory of all copies.
    boolean isLocal =
        whole.startsWith(folder)
            || (!whole.startsWith(origin) && whole.startsWith(folder.resolveSibling("")));
    return (isLocal ? origin.resolve(folder.relativize(whole)) : whole).normalize();
  }

  /** Returns whether the copy shows if a path exists. */
  public boolean covers(Path path) {
    Path named = absolute(path);
    if (!named.startsWith(origin)) {
      return false;
    }
    for (Path each = origin.relativize(named); each != null; each = each.getParent()) {
      if (omitted.contains(each.toString())) {
        return false;
      }
    }
    return true;
  }

  @Override
  public Path locate(Path path) {
    if (!covers(path)) {
      require(
          absolute(path)
              + (absolute(path).startsWith(origin)
                  ? ", which is hidden or in .plumbignore"
                  : ", which is outside the working directory"));
    }
    return folder.resolve(origin.relativize(absolute(path)));
  }

  @Override
  public Path locateTree(Path path) {
    return locateListing(path, _ -> true);
  }

  /**
   * As {@link #locate}, for a directory that is listed.
   *
   * @param wanted gets paths relative to it
   */
  public Path locateListing(Path directory, Predicate<Path> wanted) {
    Path found = locate(directory);
    String name = folder.relativize(found).toString();
    // "0" follows "/".
    for (String below : name.isEmpty() ? omitted : omitted.subSet(name + "/", name + "0")) {
      if (wanted.test(Path.of(name).relativize(Path.of(below)))) {
        return locate(Path.of(below));
      }
    }
    return found;
  }

  @Override
  public Value.Entries attributes(Path path) throws IOException {
    Path local = locate(path);
    Path name =
        folder
            .toRealPath()
            .relativize(local.resolveSibling("").toRealPath())
            .resolve(local.getFileName());
    return (Value.Entries)
        submitted
            .get(name.toString())
            .orElseThrow(() -> unavailable("the owner and times of " + absolute(path)));
  }

  @Override
  public Set<Path> encryptedByGit(Collection<Path> files) {
    return Bundle.encryptedIn(folder)
        .map(names ->
            files.stream().filter(file -> isAmong(names, file)).collect(Collectors.toSet()))
        .orElseGet(() -> LOCAL.encryptedByGit(files));
  }

  private boolean isAmong(Set<String> names, Path file) {
    try {
      return names.contains(folder.toRealPath().relativize(file.toRealPath()).toString());
    } catch (IOException _) {
      return true;
    }
  }

  @Override
  public void require(String what) {
    throw unavailable(what);
  }

  /**
   * @param what continues "The run needs"
   */
  public BadInputException unavailable(String what) {
    Diagnostic reason =
        Diagnostic.error(ProblemKind.NO_CONTROL_MACHINE.summary(), "The run needs " + what + ".");
    refusals.accept(reason);
    return new BadInputException(
        reason.withDetail(
            reason.detail()
                + " A worker has no access to the control machine. Run again with --relay."));
  }
}
