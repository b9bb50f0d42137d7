package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TargetFile;
import dev.plumb.remote.Command;
import dev.plumb.remote.PlacementFunctions;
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

  // Prints the first difference. What only the copy has does not count, nor do two pipes.
  private static final String COMPARE =
      """
      # compare directories
      [ -d "$source" ] || exit 0
      cd -- "$source" || exit 2
      [ -d "$root" ] || { echo 'Only in .: all'; exit 0; }
      set -- -rq
      [ "$follow" ] || set -- "$@" --no-dereference
      found=$(LC_ALL=C diff "$@" -- . "$root")
      [ $? -le 1 ] || exit 2
      if [ "$force" ]; then first='/^Only in \\//d; /./{p;q}'; else first='/^Only in \\.[:\\/]/{p;q}'; fi
      first=$(printf '%s\\n' "$found" | sed -n -e '/^File .* is a \\(.*\\) while file .* is a \\1$/d' -e "$first")
      if [ "$first" ]; then printf '%s\\n' "$first"; exit 0; fi
      if [ "$owner" ]; then find "$root" ! -user "$owner"; fi | head -n 1
      if [ "$group" ]; then find "$root" ! -group "$group"; fi | head -n 1
      """;

  /*
   * tar itself enters the directories, so nobody can exchange one for a link meanwhile. The copy is
   * made where nobody else can interfere.
   */
  private static final String COPY =
      "# copy a directory\n"
          + PlacementFunctions.ENTER
          + PlacementFunctions.PLACE
          + PlacementFunctions.MERGE
          + """
          own() { [ -z "$owner$group" ] || chown "$@" -- "$owner${group:+:$group}" . || exit; }
          links=
          visit "$source"
          if [ "$follow" ]; then
            if mine && alone; then links=-h
            elif [ "$(find . -type l | head -n 1)" ]; then
              no "$source has symbolic links, and other users can write to it, so they are not followed; to copy the links themselves, remove local_follow: true"
            fi
          fi
          exec 7<.
          visit "$root" own
          exec 6<.
          scratch
          mkdir files && cd files || exit
          { ( cd -P /proc/self/fd/7 && tar -cf - $links . ) && : >../complete; } | tar -xopf - || exit
          [ -e ../complete ] || exit 1
          own -hR
          if [ -z "$force" ]; then
            find . ! -type d | while IFS= read -r f; do
              if [ -e "/proc/self/fd/6/$f" ] || [ -L "/proc/self/fd/6/$f" ]; then rm -f -- "$f"; fi
            done 6<&6
          fi
          exec 4<.
          cd -P /proc/self/fd/6 || exit
          merge /proc/self/fd/4/
          own -hR
          [ -z "$mode" ] || chmod -- "$mode" .
          """;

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
        command(COMPARE, ""),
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
              new Step.Run(command(COPY, digits))));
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
            found.checksum(),
            Optional.empty()));
  }
}
