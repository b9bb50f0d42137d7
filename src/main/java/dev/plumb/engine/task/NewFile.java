package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileTree;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A file that a change may create without a declared mode.
 *
 * @param path empty for a file of the control machine
 * @param content empty if the host provides it
 * @param owner as the task names it, or empty; likewise the group
 */
record NewFile(
    Change change,
    Optional<RemotePath> path,
    Optional<Content> content,
    String owner,
    String group,
    boolean follows) {

  private static final String MODE = "PLUMB_MODE";

  /** In the words of a script that places a file, after the shell, its name and the source. */
  private static final int DESTINATION = 5;

  /**
   * Returns the files of changes, without those that are known to exist.
   *
   * @param isDefault whether a mode of a step is only the default of an argument
   */
  static List<NewFile> in(List<Change> changes, boolean isDefault) {
    Map<String, String> values = new HashMap<>();
    changes.forEach(change -> values.put(change.property(), change.after()));
    List<NewFile> all = new ArrayList<>();
    for (Change change : changes) {
      if (change.before().startsWith("sha256:")) {
        continue;
      }
      change.steps().forEach(step -> of(change, step, isDefault).ifPresent(all::add));
      if (isOneOfMany(change) && !values.containsKey(property(change, "mode"))) {
        all.add(
            new NewFile(
                change,
                Optional.of(change.file().get().path()),
                Optional.of(change.file().get().after()),
                values.getOrDefault(property(change, "owner"), ""),
                values.getOrDefault(property(change, ChangeWords.GROUP), ""),
                false));
      }
    }
    return all;
  }

  private static Optional<NewFile> of(Change change, Step step, boolean isDefault) {
    return Optional.ofNullable(
        switch (step) {
          case Step.Write write
              when (isDefault || write.mode().isEmpty()) && write.replaces().isEmpty() ->
              new NewFile(
                  change,
                  Optional.of(write.path()),
                  Optional.of(write.content()),
                  write.owner().map(UserName::value).orElse(""),
                  write.group().map(UserName::value).orElse(""),
                  write.follow());
          case Step.Run(Command script) when lacksMode(script) ->
              new NewFile(
                  change,
                  Optional.of(RemotePath.of(script.words().get(DESTINATION))),
                  Optional.empty(),
                  script.environment().getOrDefault("PLUMB_OWNER", ""),
                  script.environment().getOrDefault("PLUMB_GROUP", ""),
                  "yes".equals(script.environment().get("PLUMB_FOLLOW")));
          case Step.Save save
              when save.mode().isEmpty() && change.before().equals(ChangeWords.ABSENT) ->
              new NewFile(change, Optional.empty(), Optional.empty(), "", "", false);
          default -> null;
        });
  }

  private static boolean lacksMode(Command script) {
    return "".equals(script.environment().get(MODE))
        && script.environment().containsKey("PLUMB_FOLLOW");
  }

  /** Returns the name of another property of a file, which may be one of a directory. */
  static String property(Change change, String name) {
    return change.property().endsWith(" content")
        ? change.property().replaceFirst("content$", name)
        : name;
  }

  /** Returns whether the task names an account that reads it. root needs no permission. */
  boolean hasReader() {
    return isAccount(owner) || isAccount(group);
  }

  static boolean isAccount(String name) {
    return !List.of("", "root", "0").contains(name);
  }

  FileMode privateMode(boolean getsGroup) {
    return new FileMode(getsGroup || isAccount(group) ? 0640 : 0600);
  }

  /** Returns the steps of a change of the same plan, which create this file with a mode. */
  List<Step> withMode(Change other, FileMode mode) {
    List<Step> steps =
        new ArrayList<>(other.steps().stream().map(step -> withMode(step, mode)).toList());
    if (other.property().equals(change.property()) && isOneOfMany(change)) {
      steps.add(
          new Step.Write(
              path.orElseThrow(),
              content.orElseThrow(),
              Optional.of(mode),
              Optional.of(owner).filter(name -> !name.isEmpty()).map(UserName::of),
              Optional.of(group).filter(name -> !name.isEmpty()).map(UserName::of),
              Optional.empty(),
              false,
              false));
    }
    return steps;
  }

  private Step withMode(Step step, FileMode mode) {
    return switch (step) {
      case Step.Write write when path.equals(Optional.of(write.path())) -> write.withMode(mode);
      case Step.Run(Command script) when lacksMode(script) ->
          new Step.Run(script.withEnvironment(Map.of(MODE, mode.toString())));
      case Step.Save save ->
          new Step.Save(save.command(), save.file(), save.expected(), Optional.of(mode));
      case Step.Pipe(Command command, StreamSource.Archive(FileTree tree, boolean exactModes)) ->
          new Step.Pipe(
              command,
              new StreamSource.Archive(
                  new FileTree(
                      tree.name(),
                      tree.entries().stream().filter(entry -> !isThis(entry)).toList()),
                  exactModes));
      default -> step;
    };
  }

  private boolean isThis(FileTree.Entry entry) {
    return (entry.path() + " content").equals("files/" + change.property());
  }

  /** One step creates many files of a directory, and gives them one mode. */
  private static boolean isOneOfMany(Change change) {
    return change.file().isPresent()
        && change.before().equals(ChangeWords.ABSENT)
        && change.property().endsWith(" content")
        && change.steps().stream().allMatch(Step.Pipe.class::isInstance);
  }
}
