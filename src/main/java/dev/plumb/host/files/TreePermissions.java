package dev.plumb.host.files;

import dev.plumb.change.Change;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;

/** Gives a directory and all below it an owner, a group and a mode, with a few processes. */
public record TreePermissions(TreeEntry top, List<TreeEntry> below, Permissions access) {

  private static final ShellScript SCRIPT =
      ShellScript.of(TreePermissions.class, "tree-permissions.sh");

  /** Linux limits the size of a program's arguments. */
  private static final int PATHS_AT_ONCE = 1000;

  /** Puts a directory after all below it, and the entries of one directory next to each other. */
  private static final Comparator<TreeEntry> INNERMOST_FIRST =
      Comparator.comparing((TreeEntry each) ->
              each.path().value().substring(0, each.path().value().lastIndexOf('/')))
          .reversed()
          .thenComparing(each -> each.path().value());

  /**
   * Returns the changes. The directories come last, because the entries of one that belongs to
   * another user are slower to change, and those with several hard links are refused there.
   */
  public List<Change> changes() {
    List<Change> own = access.changes(top.path(), top.entry());
    List<Change> others = TreeEntry.changes(below, access);
    if (others.isEmpty()) {
      return own;
    }
    Function<TreeEntry, List<Change>> differences = TreeEntry.differences(access);
    Map<Boolean, List<TreeEntry>> byKind =
        below.stream()
            .filter(each -> !differences.apply(each).isEmpty())
            .sorted(INNERMOST_FIRST)
            .collect(
                Collectors.partitioningBy(each -> each.entry() instanceof FileEntry.Directory));
    List<TreeEntry> files = byKind.getOrDefault(false, List.of());
    List<TreeEntry> directories = byKind.getOrDefault(true, List.of());
    List<Step> steps = new ArrayList<>(owners(files));
    // A new owner takes the set-id bits away.
    steps.addAll(modes(files));
    steps.addAll(owners(directories));
    List<Change> changes = new ArrayList<>();
    for (Change change : own) {
      steps.addAll(change.steps());
      changes.add(change.as(change.property(), List.of()));
    }
    steps.addAll(modes(directories));
    changes.addAll(others);
    return Change.withSteps(changes, steps);
  }

  private List<Step> owners(List<TreeEntry> entries) {
    String owner =
        access.owner().map(Object::toString).orElse("")
            + access.group().map(group -> ":" + group).orElse("");
    return steps(List.of("chown", owner, ""), differing(entries, Set.of("owner", "group")));
  }

  private List<Step> modes(List<TreeEntry> entries) {
    Map<List<String>, List<TreeEntry>> alike = new LinkedHashMap<>();
    for (TreeEntry each : differing(entries, Set.of("mode"))) {
      FileAttributes then = access.appliedTo(each.entry()).attributes();
      String mode =
          Permissions.chmodDigits(then.mode(), each.entry() instanceof FileEntry.Directory);
      alike
          .computeIfAbsent(List.of("chmod", mode, then.ownerName()), _ -> new ArrayList<>())
          .add(each);
    }
    return alike.entrySet().stream()
        .flatMap(each -> steps(each.getKey(), each.getValue()).stream())
        .toList();
  }

  private List<TreeEntry> differing(List<TreeEntry> entries, Set<String> properties) {
    Function<TreeEntry, List<Change>> differences = TreeEntry.differences(access);
    return entries.stream()
        .filter(each ->
            differences.apply(each).stream()
                .anyMatch(change -> properties.contains(change.property())))
        .toList();
  }

  /**
   * @param call the program, its value, and the owner of the entries
   */
  private List<Step> steps(List<String> call, List<TreeEntry> entries) {
    return entries.stream()
        .map(each -> relative(each.path()))
        .gather(Gatherers.windowFixed(PATHS_AT_ONCE))
        .<Step>map(paths -> {
          List<String> arguments =
              new ArrayList<>(List.of(call.get(0), call.get(1), top.path().value(), call.get(2)));
          arguments.addAll(paths);
          return new Step.Run(
              Command.shell(
                      "# " + call.getFirst() + "\n" + SCRIPT.text(),
                      arguments.toArray(String[]::new))
                  .withInput(Bytes.utf8(String.join("\0", parents(paths)) + "\0")));
        })
        .toList();
  }

  private String relative(RemotePath path) {
    String directory = top.path().value();
    return "." + path.value().substring(directory.length() - (directory.endsWith("/") ? 1 : 0));
  }

  private static Set<String> parents(List<String> paths) {
    Set<String> parents = new TreeSet<>();
    for (String path : paths) {
      int end = path.lastIndexOf('/');
      while (end > 0 && parents.add(path.substring(0, end))) {
        end = path.lastIndexOf('/', end - 1);
      }
    }
    return parents;
  }
}
