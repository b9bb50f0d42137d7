package dev.plumb.builtin.file;

import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.Permissions;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.util.Optional;

/** Finds the targets of links that Ansible's module {@code file} changes, and plumb's does not. */
final class FollowedLinks {

  private static final ShellScript OUTSIDE =
      ShellScript.of(FollowedLinks.class, "links-outside.sh");

  private FollowedLinks() {}

  static Probe<Optional<String>> difference(FileSpec spec, FileFound found) {
    if (!spec.follow() || spec.access().isUnspecified()) {
      return DiffersFromAnsible.NONE;
    }
    if (spec.state().equals(Optional.of(FileSpec.State.LINK))
        && found.source().orElse(null) instanceof FileEntry.Present target) {
      Permissions owner = new Permissions(Optional.empty(), spec.owner(), spec.group());
      return DiffersFromAnsible.when(
          !owner.changes(new RemotePath(spec.linkTarget()), target).isEmpty(),
          "Ansible gives the owner and the group to %s, to which the link leads; plumb gives them to the link. Add a task for that path, or set \"follow: false\"."
              .formatted(spec.linkTarget()));
    }
    if (found.below().stream().noneMatch(below -> below.entry() instanceof FileEntry.Link)) {
      return DiffersFromAnsible.NONE;
    }
    return Probe.output(
            OUTSIDE.command(
                spec.path().value(),
                spec.owner().map(UserName::value).orElse(""),
                spec.group().map(UserName::value).orElse(""),
                spec.mode().map(Object::toString).filter(mode -> mode.matches("\\d+")).orElse("")))
        .map(paths -> paths.lines().findFirst())
        .map(first ->
            first.map(path ->
                "With \"recurse\", Ansible follows links out of %s, and so changes %s too; plumb does not. Add a task for that path, or set \"follow: false\"."
                    .formatted(spec.path(), path)));
  }
}
