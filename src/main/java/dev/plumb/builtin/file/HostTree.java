package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TargetFile;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.FileSource;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Copies a directory of the host with everything in it to another place there. */
record HostTree(CopySpec spec, FileSource.OnHost source) {

  private static final Duration LIMIT = Duration.ofMinutes(30);

  private static final ShellScript COMPARE = ShellScript.of(HostTree.class, "host-tree-compare.sh");

  private static final ShellScript COPY = ShellScript.of(HostTree.class, "host-tree-copy.sh");

  private RemotePath root() {
    RemotePath dest = spec.dest().path();
    return source.contents() ? dest : dest.child(source.name());
  }

  private Command command(String script, String mode) {
    return Command.shell(script)
        .withEnvironment(
            Map.of(
                "source", source.path().value(),
                "root", root().value(),
                "follow", spec.followsLinks() ? "yes" : "",
                "force", spec.force() ? "yes" : "",
                "owner", spec.access().owner().map(UserName::value).orElse(""),
                "group", spec.access().group().map(UserName::value).orElse(""),
                "mode", mode))
        .withTimeout(LIMIT);
  }

  /** Returns the first difference between the directory and its copy; empty if they are equal. */
  Probe<Optional<String>> probe() {
    return Probe.of(
        command(COMPARE.text(), ""),
        answer ->
            answer.succeeded()
                ? Reading.of(answer.out().lines().findFirst())
                : Reading.unreadable(
                    "The directories could not be compared: " + answer.err().strip()));
  }

  Plan<CopyFound> plan(CopyFound found) {
    if (source.path().contains(root().value())) {
      return Plan.failed(
          "Directory contains its copy",
          "%s would be copied to %s, which is in it.".formatted(source.path(), root()));
    }
    if (found.at().folder() instanceof FileEntry.Missing && !spec.dest().folder()) {
      return Plan.blocked(FileProblems.missingFolder(spec.dest().path()));
    }
    TargetFile copy = source.contents() ? found.at() : found.inside().orElseThrow();
    Permissions mode =
        new Permissions(
            spec.access().ofSource(Permissions.NEW_FOLDER).mode(),
            Optional.empty(),
            Optional.empty());
    FileEntry.Present now =
        copy.entry() instanceof FileEntry.Present there
            ? there
            : new FileEntry.Directory(FileAttributes.ofNewFile(Permissions.NEW_FOLDER));
    List<Change> changes = new ArrayList<>();
    if (found.difference().isPresent()) {
      String digits =
          copy.entry() instanceof FileEntry.Missing
              ? mode.modeFor(Permissions.NEW_FOLDER, true).map(Object::toString).orElse("")
              : "";
      changes.add(
          Change.of(
              "files",
              found.difference().get(),
              "as in " + source.path(),
              new Step.Run(command(COPY.text(), digits))));
    }
    if (copy.entry() instanceof FileEntry.Present) {
      changes.addAll(mode.changes(root(), now));
    }
    TargetFile then = new TargetFile(mode.appliedTo(now), copy.folder(), copy.digest());
    return Plan.of(
        changes,
        new CopyFound(
            source.contents() ? then : found.at(),
            found.isFolder(),
            source.contents() ? found.inside() : Optional.of(then),
            found.source(),
            found.below(),
            found.digests(),
            Optional.empty()));
  }
}
