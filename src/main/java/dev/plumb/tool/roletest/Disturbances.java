package dev.plumb.tool.roletest;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.engine.hook.CallObserver.EndedCall;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.protect.login.LoginFiles;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.tool.roletest.Disturbance.Kind;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.ModeChange;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Pattern;

/** Derives from the footprint of one task, and from what the host has, how to cause drift. */
final class Disturbances {

  /** A file is held in memory, to restore it. */
  private static final long MAX_FILE = 8 << 20;

  /** A comment in most formats, so that a program that reads the file meanwhile keeps working. */
  private static final String MARK = "\n# drift, caused by plumb test\n";

  /** The one bit that grants and denies nothing on a file, and only restricts in a directory. */
  private static final int STICKY = 01000;

  private static final UserName NOBODY = UserName.of("65534");

  /** Services and packages without which plumb cannot reach the host or become another user. */
  private static final Pattern VITAL =
      Pattern.compile("(ssh|openssh|sudo|systemd|dbus|network|NetworkManager|ifupdown).*");

  private static final Pattern LOGIN_PATH =
      Pattern.compile("/|/root|/etc|/etc/ssh|/(etc|run)/nologin|.*/\\.ssh");

  private static final ShellScript PUT_BACK = ShellScript.of(Disturbances.class, "put-back.sh");

  private final EndedCall task;
  private final Footprint footprint;
  private final List<FileText> ownTexts;
  private final List<FileText> allTexts;
  private final HostAccess host;
  private final List<Disturbance> found = new ArrayList<>();

  /**
   * @param firstApply shows which files the tasks wrote, and what these were before
   */
  Disturbances(EndedCall task, RunLog firstApply, HostAccess host) {
    this.task = task;
    this.footprint = task.call().footprint();
    this.ownTexts = texts(firstApply.find(task).stream().toList());
    this.allTexts =
        texts(
            firstApply.calls().stream()
                .filter(each -> each.target().equals(task.target()))
                .toList());
    this.host = host;
  }

  private static List<FileText> texts(List<EndedCall> calls) {
    return calls.stream()
        .flatMap(call -> call.changes().stream())
        .flatMap(change -> change.file().stream())
        .toList();
  }

  /** Returns all ways to disturb what the task keeps, except those that could lock plumb out. */
  List<Disturbance> find() {
    footprint.paths().stream()
        .filter(use -> use.changes() && use.access() != PathUse.Access.AFFECTS)
        .forEach(this::addForPath);
    footprint.resources().stream().filter(ResourceUse::manages).forEach(this::addForResource);
    return found;
  }

  /** Returns whether the undo of a disturbance puts everything back. */
  boolean isReversible(Disturbance disturbance) {
    // A surplus file could make a command run again, or replace the content of an archive.
    boolean onlyRemoves =
        footprint.paths().stream().filter(PathUse::changes).count() == 1
            && !task.call().instance().task().has(ModuleTrait.TAKES_COMMAND_LINE);
    // Replacing a file would separate it from its other names.
    boolean splitsLinks =
        disturbance.kind() != Kind.MODE
            && disturbance.thing() instanceof RemotePath path
            && host.read(FileEntry.probe(path.value())) instanceof FileEntry.Present entry
            && entry.attributes().links() > 1;
    return disturbance.kind().isReversible()
        && !splitsLinks
        && (disturbance.kind() != Kind.SURPLUS || onlyRemoves);
  }

  private void addForPath(PathUse use) {
    RemotePath path = use.path();
    if (LOGIN_PATH.matcher(path.value()).matches()
        || LoginFiles.mayChange(write(path, Bytes.EMPTY))) {
      return;
    }
    switch (host.read(FileEntry.probe(path.value()))) {
      case FileEntry.Missing _ when use.access() == PathUse.Access.REMOVES -> addSurplus(path);
      case FileEntry.Link link when use.access() == PathUse.Access.LINK ->
          add(
              Kind.LINK,
              path,
              "link " + path + " removed",
              entry(path),
              FileCommands.remove(path, false),
              FileCommands.link(link.target(), path, false));
      case FileEntry.Regular file when use.access() != PathUse.Access.REMOVES -> {
        if (file.attributes().size() <= MAX_FILE) {
          addForContent(use, file);
        }
        addForPermissions(use, file);
      }
      case FileEntry.Directory directory -> addForDirectory(use, directory);
      default -> {}
    }
  }

  private void addSurplus(RemotePath path) {
    if (host.read(FileEntry.probeFollowingLinks(path.parent().value()))
        instanceof FileEntry.Directory) {
      add(
          Kind.SURPLUS,
          path,
          path + " created",
          entry(path),
          write(path, Bytes.EMPTY),
          FileCommands.remove(path, false));
    }
  }

  private void addForDirectory(PathUse use, FileEntry.Directory directory) {
    RemotePath path = use.path();
    if (use.access() == PathUse.Access.DIRECTORY || use.access() == PathUse.Access.ADJUSTS) {
      addForPermissions(use, directory);
    }
    if (use.access() == PathUse.Access.DIRECTORY
        && host.read(Probe.output("find", path.value(), "-maxdepth", "0", "-empty"))
            .startsWith("/")) {
      FileAttributes was = directory.attributes();
      add(
          Kind.EMPTY_DIRECTORY,
          path,
          "directory " + path + " removed",
          entry(path),
          FileCommands.removeEmptyFolder(path),
          FileCommands.keepFolder(path, owners(was), was.mode()));
    }
    if (use.access() == PathUse.Access.WRITES && use.tree()) {
      // Only the apply shows which files of a tree are the task's.
      ownTexts.stream()
          .map(FileText::path)
          .filter(use::mayChange)
          .findFirst()
          .ifPresent(file -> addForPath(PathUse.of(PathUse.Access.WRITES, file)));
    }
  }

  private void addForContent(PathUse use, FileEntry.Regular file) {
    RemotePath path = use.path();
    if (use.access() == PathUse.Access.ADJUSTS || use.access() == PathUse.Access.LINK) {
      return;
    }
    Probe<TextFile> state = TextFile.probe(path);
    Bytes content = host.read(state).content();
    FileAttributes was = file.attributes();
    Permissions owners = owners(was);
    Step restore =
        new Step.Write(
            path,
            new Content.Inline(content),
            Optional.of(was.mode()),
            owners.owner(),
            owners.group(),
            Optional.empty(),
            false,
            false);
    Step mark =
        Step.Write.edited(
            path,
            Optional.of(new Content.Inline(content)),
            new Content.Inline(Bytes.utf8(content.text() + MARK)));
    Optional<FileText> written =
        ownTexts.stream().filter(text -> text.path().equals(path)).findFirst();
    switch (use.access()) {
      case WRITES ->
          add(Kind.CONTENT, path, "content of " + path + " changed", state, mark, restore);
      case EDITS ->
          written
              // Somebody else may have added to the file since.
              .filter(_ -> isAsWritten(path, content))
              .map(text -> text.before().orElse(Content.utf8("")))
              .map(before ->
                  Step.Write.edited(path, Optional.of(new Content.Inline(content)), before))
              .ifPresent(revert ->
                  add(
                      written.get().before().isPresent() ? Kind.EDIT : Kind.INITIAL_CONTENT,
                      path,
                      "edit of " + path + " reverted",
                      state,
                      revert,
                      restore));
      default -> {
        if (written.isPresent()) {
          add(Kind.INITIAL_CONTENT, path, "content of " + path + " changed", state, mark, restore);
        }
        add(
            Kind.GENERATED_FILE,
            path,
            path + " removed",
            entry(path),
            FileCommands.remove(path, false),
            restore);
      }
    }
  }

  private boolean isAsWritten(RemotePath path, Bytes content) {
    return allTexts.reversed().stream()
        .filter(text -> text.path().equals(path))
        .findFirst()
        .filter(last -> last.after().sha256().equals(content.sha256()))
        .isPresent();
  }

  private void addForPermissions(PathUse use, FileEntry.Present entry) {
    RemotePath path = use.path();
    FileAttributes was = entry.attributes();
    Permissions original =
        new Permissions(
            Optional.of(ModeChange.to(was.mode())), owners(was).owner(), owners(was).group());
    for (PathUse.Permission permission : PathUse.Permission.values()) {
      if (!use.permissions().contains(permission)
          || permission == PathUse.Permission.PART_OF_MODE) {
        continue;
      }
      Permissions other =
          new Permissions(
              Optional.of(ModeChange.to(new FileMode(was.mode().bits() ^ STICKY)))
                  .filter(_ -> permission == PathUse.Permission.MODE),
              Optional.of(was.uid() == 65534 ? UserName.of("0") : NOBODY)
                  .filter(_ -> permission == PathUse.Permission.OWNER),
              Optional.of(was.gid() == 65534 ? UserName.of("0") : NOBODY)
                  .filter(_ -> permission == PathUse.Permission.GROUP));
      found.add(
          new Disturbance(
              Kind.valueOf(permission.name()),
              path,
              permission.name().toLowerCase(Locale.ROOT) + " of " + path + " changed",
              entry(path),
              steps(other.changes(path, entry)),
              steps(original.changes(path, other.appliedTo(entry)))));
    }
  }

  private void addForResource(ResourceUse use) {
    Resource resource = use.resource();
    String name = resource.name();
    boolean keeps = use.access() == ResourceUse.Access.KEEPS;
    if (VITAL.matcher(name).matches()) {
      return;
    }
    switch (resource.kind()) {
      case Resource.ENABLED_SERVICE ->
          addForService(
              Kind.ENABLEMENT,
              resource,
              "is-enabled",
              keeps ? "disable" : "enable",
              keeps ? "enable" : "disable",
              keeps ? "disabled" : "enabled");
      case Resource.RUNNING_SERVICE ->
          addForService(
              Kind.ACTIVITY,
              resource,
              "is-active",
              keeps ? "stop" : "start",
              keeps ? "start" : "stop",
              keeps ? "stopped" : "started");
      case Resource.PACKAGE -> {
        // Each removal takes seconds, and dpkg refuses to remove what other packages need.
        if (keeps && found.stream().noneMatch(each -> each.kind() == Kind.PACKAGE)) {
          add(
              Kind.PACKAGE,
              resource,
              resource + " removed",
              answer("dpkg-query", "--show", "--showformat=${db:Status-Status}", "--", name),
              Step.run("dpkg", "--remove", "--", name),
              Step.run(
                  "env",
                  "DEBIAN_FRONTEND=noninteractive",
                  "apt-get",
                  "install",
                  "--yes",
                  "--",
                  name));
        }
      }
      case Resource.USER -> {
        if (use.settings().get("shell") instanceof RemotePath shell && !name.equals("root")) {
          String other = shell.value().equals("/bin/sh") ? "/bin/bash" : "/bin/sh";
          add(
              Kind.SHELL,
              resource,
              "shell of " + resource + " changed",
              answer("getent", "passwd", "--", name),
              Step.run("usermod", "--shell", other, "--", name),
              Step.run("usermod", "--shell", shell.value(), "--", name));
        }
      }
      default -> {}
    }
  }

  private void addForService(
      Kind kind, Resource service, String query, String cause, String undo, String done) {
    String unit = service.name();
    add(
        kind,
        service,
        unit + " " + done,
        answer("systemctl", query, "--", unit),
        Step.run("systemctl", cause, "--", unit),
        Step.run("systemctl", undo, "--", unit));
  }

  private void add(
      Kind kind, Object thing, String description, Probe<?> state, Step cause, Step undo) {
    List<Step> steps = new ArrayList<>(List.of(undo));
    if (kind == Kind.CONTENT || kind == Kind.EDIT || kind == Kind.LINK) {
      // A newer file can make the next apply restart a service.
      String path = thing.toString();
      String[] was =
          host.read(Probe.output(Command.of("stat", "-c", "%u:%g %y", "--", path)))
              .strip()
              .split(" ", 2);
      steps.add(
          new Step.Run(
              PUT_BACK.command(
                  RemotePath.of(path).parent().value(),
                  RemotePath.of(path).name(),
                  was[0],
                  was[1])));
    }
    found.add(new Disturbance(kind, thing, description, state, List.of(cause), steps));
  }

  /** Returns the status and the output of a program, for a comparison with a later one. */
  private static Probe<?> answer(String... words) {
    return Probe.of(
        Command.of(words), exited -> Reading.of(List.of(exited.status(), exited.out())));
  }

  private static Probe<?> entry(RemotePath path) {
    return FileEntry.probe(path.value()).map(entry -> entry.finding(""));
  }

  private static Step write(RemotePath path, Bytes content) {
    return Step.Write.of(path, new Content.Inline(content), Optional.empty());
  }

  private static Permissions owners(FileAttributes of) {
    return new Permissions(
        Optional.empty(),
        Optional.of(UserName.of(Long.toString(of.uid()))),
        Optional.of(UserName.of(Long.toString(of.gid()))));
  }

  private static List<Step> steps(List<Change> changes) {
    return changes.stream().flatMap(change -> change.steps().stream()).toList();
  }
}
