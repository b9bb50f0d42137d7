package dev.plumb.tool.adopt;

import dev.plumb.engine.session.HostText;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.module.PathUse;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.restore.PathThings;
import dev.plumb.state.Probe;
import dev.plumb.tool.adopt.NewTask.Order;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Makes the tasks for an undeclared file, directory, link or unit. */
record PathTasks(
    CheckedHost host, RunAs as, Secrets secrets, Selection selection, WorkingTree tree) {

  private static final String UNIT =
      "/etc/systemd/system/[\\w.:-]+\\.(service|timer|socket|path|mount|automount|target)";

  /**
   * @param place a directory around the path that a new host has; empty if none is known
   */
  List<NewTask> of(RemotePath path, String place) {
    List<NewTask> tasks = new ArrayList<>();
    RemotePath parent = path.parent();
    if (!parent.value().equals(place)
        && declaring(parent).isEmpty()
        && ask(FileEntry.probe(parent.value()))
            instanceof FileEntry.Directory(FileAttributes found)) {
      // Other hosts may have a reason for other permissions of a directory of the system.
      boolean isUsual =
          found.uid() == 0 && found.gid() == 0 && (found.mode().bits() & 0755) == 0755;
      tasks.add(
          isUsual && place.isEmpty()
              ? directory(parent)
              : withPermissions(directory(parent), found));
    }
    switch (ask(FileEntry.probe(path.value()))) {
      case FileEntry.Regular(FileAttributes found) -> {
        tasks.add(file(path, found));
        if (path.value().matches(UNIT)) {
          unit(path.name()).ifPresent(tasks::add);
        }
      }
      case FileEntry.Directory(FileAttributes found) ->
          tasks.add(withPermissions(directory(path), found));
      case FileEntry.Link link -> {
        tasks.addAll(target(RemotePath.of(PathThings.target(path.value(), link.target())), parent));
        tasks.add(
            NewTask.of(Order.LINK, "Link " + path, "file")
                .with("path", path.value())
                .with("state", "link")
                .with("src", link.target())
                .with("force", true)
                .with("follow", false));
      }
      case FileEntry.Other other ->
          throw new NotAdoptableException("No task makes a " + other.kind() + ".");
      case FileEntry.Missing _, FileEntry.Obstructed _ ->
          throw new NotAdoptableException("The host does not have it.");
    }
    return tasks;
  }

  /** A link such as that in sites-enabled needs its file in the directory beside its own. */
  private List<NewTask> target(RemotePath target, RemotePath directory) {
    return target.parent().parent().equals(directory.parent())
            && !directory.parent().value().matches("/|/etc")
            && declaring(target).isEmpty()
            && ask(FileEntry.probe(target.value())) instanceof FileEntry.Regular
        ? of(target, "")
        : List.of();
  }

  /** Returns a call that makes or edits a path. */
  Optional<CheckedHost.Call> declaring(RemotePath path) {
    return host.calls().stream()
        .filter(call ->
            call.uses(use ->
                use.access() != PathUse.Access.AFFECTS && use.changes() && use.path().equals(path)))
        .findFirst();
  }

  private static NewTask directory(RemotePath path) {
    return NewTask.of(Order.DIRECTORY, "Directory " + path, "file")
        .with("path", path.value())
        .with("state", "directory");
  }

  private NewTask file(RemotePath path, FileAttributes found) {
    HostText content =
        HostFile.read(
            host, as, path.value(), selection.has(path.value()) || selection.has(path.name()));
    if (content.isPrivate()) {
      tree.keepPrivate(content.bytes());
    }
    secrets.refuse(
        path.value(),
        "",
        Bytes.EMPTY,
        content.bytes(),
        content.isPrivate(),
        "Declare the file yourself, with a source that \"plumb vault encrypt\" has encrypted.");
    return withPermissions(
            NewTask.of(Order.FILE, "File " + path, "copy").with("dest", path.value()), found)
        .withIf(path.parent().value().equals("/etc/sudoers.d"), "validate", "visudo -cf %s")
        .from(content.bytes());
  }

  static NewTask withPermissions(NewTask task, FileAttributes found) {
    return task.with("owner", found.ownerName())
        .with("group", found.groupName())
        .with("mode", "0%03o".formatted(found.mode().bits()));
  }

  private Optional<NewTask> unit(String name) {
    Map<String, String> state = new HashMap<>();
    ask(Probe.output(
            Command.shell(
                "[ ! -d /run/systemd/system ] || systemctl show -p UnitFileState -p ActiveState -p Type -p TriggeredBy -- \"$1\"",
                name)))
        .lines()
        .map(line -> line.split("=", 2))
        .forEach(pair -> state.put(pair[0], pair[pair.length - 1]));
    String enabled = state.getOrDefault("UnitFileState", "");
    String active = state.getOrDefault("ActiveState", "");
    // What a timer starts, and what ends by itself, runs only now and then.
    boolean isSteady =
        state.getOrDefault("TriggeredBy", "").isEmpty()
            && (active.equals("active")
                || (active.equals("inactive") && !"oneshot".equals(state.get("Type"))));
    NewTask task =
        NewTask.of(Order.UNIT, "Unit " + name, "systemd")
            .with("name", name)
            .withIf(enabled.matches("enabled|disabled"), "enabled", enabled.equals("enabled"))
            .withIf(isSteady, "state", active.equals("active") ? "started" : "stopped");
    return Optional.of(task).filter(_ -> task.args().size() > 1);
  }

  private <T> T ask(Probe<T> probe) {
    return HostFile.ask(host.host().session(), as, probe);
  }
}
