package dev.plumb.builtin.file.read;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileEntry;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Creates a new file or directory for temporary use, in each run. */
public final class TempFileModule
    implements TaskModule<TempFileModule.Spec, FileEntry>, ChangesFiles<TempFileModule.Spec> {

  /** The kind of entry to create. */
  enum Kind {
    FILE,
    DIRECTORY
  }

  record Spec(
      @Arg(
              doc = "Whether to create a file or a directory.",
              example = "directory",
              defaultValue = "file")
          Kind state,
      @Arg(doc = "The directory to create it in.", example = "/var/tmp", defaultValue = "/tmp")
          RemotePath path,
      @Arg(doc = "The begin of its name.", example = "build.", defaultValue = "ansible.")
          String prefix,
      @Arg(doc = "The end of its name.", example = ".conf") Optional<String> suffix) {

    Spec {
      if ((prefix + suffix.orElse("")).contains("/")) {
        throw new IllegalArgumentException("must have names without a slash");
      }
    }
  }

  private static final ShellScript CREATE =
      ShellScript.of(TempFileModule.class, "temp-file-create.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "tempfile",
        Spec.class,
        "Creates a new file or directory for temporary use, in each run. The registered variable"
            + " has its \"path\".");
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(
        new ChangedPath(
            spec.path(),
            Optional.empty(),
            Optional.empty(),
            true,
            false,
            Optional.empty(),
            Optional.of(spec.prefix() + "new")));
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.needs(spec.path()).with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<FileEntry> probe(Spec spec) {
    return FileEntry.probeFollowingLinks(spec.path().value());
  }

  @Override
  public Plan<FileEntry> plan(Spec spec, FileEntry folder) {
    if (!(folder instanceof FileEntry.Directory)) {
      return Plan.blocked(
          "Directory does not exist",
          "There is no directory %s on the host. A task before this one can create it:\n    file: path=%s state=directory"
              .formatted(spec.path(), spec.path()));
    }
    return new Plan.Action<>(
        List.of(
            Change.of(
                "path",
                "absent",
                "new " + spec.state().name().toLowerCase(Locale.ROOT),
                new Step.Run(
                    CREATE.command(
                        spec.path().value(),
                        spec.prefix() + "XXXXXXXX" + spec.suffix().orElse(""),
                        spec.state() == Kind.DIRECTORY ? "-d" : "")))),
        Plan.CheckVerdict.CHANGES);
  }

  @Override
  public Map<String, Value> result(Spec spec, FileEntry folder, List<Exec> ran) {
    return !ran.isEmpty() && ran.getFirst() instanceof Exec.Exited exited && exited.succeeded()
        ? Map.of("path", Value.text(exited.out().strip()))
        : Map.of();
  }
}
