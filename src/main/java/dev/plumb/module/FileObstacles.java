package dev.plumb.module;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * The reasons why a host cannot change a file, as far as a probe can find them.
 *
 * @param attributes the reason why its owner, group, mode or times cannot be changed; empty if they
 *     can
 * @param entry the reason why it cannot be created, replaced or removed; empty if it can
 * @param folder the reason why nothing can be created there before its directory is; or empty
 * @param names of its owner and group, if the host spells one differently than the task
 */
record FileObstacles(String attributes, String entry, String folder, Optional<ListedNames> names) {

  FileObstacles(String attributes, String entry, String folder) {
    this(attributes, entry, folder, Optional.empty());
  }

  private static final Set<String> ATTRIBUTE_PROGRAMS =
      Set.of("chown", "chgrp", "chmod", "touch", "chcon");

  /** What the reasons name as missing on the host. */
  private static final Pattern MISSING =
      Pattern.compile("(?:^|\\. )There is no (user|group|program) (.+?) on the host");

  private static final Pattern UNLOCKS = Pattern.compile("^chattr (?:\\+\\w+ )?-\\w*[ai]");

  /** The reasons of {@link #SCRIPT} that do not prevent a removal. */
  private static final Pattern ABOUT_OWNER =
      Pattern.compile("There is no (user|group) |Only root can give ");

  /** Is in each program that includes enter.sh. */
  private static final String DEFINES_ENTER = "\nenter() {\n";

  /** How programs use enter.sh to create what is missing of a path. */
  private static final Pattern CREATES_FOLDERS = Pattern.compile("visit \"[^\"]+\" ");

  private static final ShellScript SCRIPT =
      ShellScript.of(FileObstacles.class, "file-obstacles.sh");

  private static final List<String> PREFIX = prefix("");

  private static final List<String> PREFIX_FOR_NAMES =
      prefix(ShellScript.of(FileObstacles.class, "known-accounts.sh").text());

  private static List<String> prefix(String accounts) {
    return List.of("/bin/sh", "-c", SCRIPT.with("KNOWN_ACCOUNTS", accounts).text(), "sh");
  }

  private static boolean needsLookup(Optional<UserName> name) {
    return name.isPresent() && !name.get().value().equals("root");
  }

  static Probe<FileObstacles> probe(ChangesFiles.ChangedPath target) {
    String argument =
        String.join(
            ":",
            target.follow() ? "yes" : "",
            target.intoMountPoint() ? "yes" : "",
            target.owner().map(Object::toString).orElse(""),
            target.group().map(Object::toString).orElse(""),
            target.validator().orElse(""),
            target.nameInFolder().orElse("") + "/" + target.path());
    boolean hasNames = needsLookup(target.owner()) || needsLookup(target.group());
    Command question = Command.ofMergeable(hasNames ? PREFIX_FOR_NAMES : PREFIX, argument);
    // A host that cannot answer has no obstacle to report: the change itself will show.
    return new Probe<>(
        List.of(question),
        endings ->
            Reading.of(
                endings.getFirst() instanceof Exec.Exited exited && exited.succeeded()
                    ? parse(exited.out(), target)
                    : new FileObstacles("", "", "")));
  }

  private static FileObstacles parse(String answer, ChangesFiles.ChangedPath target) {
    String[] lines = answer.split("\n", 5);
    return new FileObstacles(
        lines[0],
        lines[1],
        lines[2],
        lines[3].startsWith("=")
            ? Optional.of(ListedNames.of(target, lines[3].substring(1)))
            : Optional.empty());
  }

  /** Returns the obstacles that remain after the earlier tasks of a check. */
  FileObstacles after(EarlierTasks earlier, ChangesFiles.ChangedPath target) {
    return new FileObstacles(
        isProvided(attributes, earlier) ? "" : attributes,
        isProvided(entry, earlier) ? "" : entry,
        folder.isEmpty() || earlier.provideDirectory(target.path().parent()) ? "" : folder,
        names);
  }

  private static boolean isProvided(String reason, EarlierTasks earlier) {
    List<MatchResult> missing = MISSING.matcher(reason).results().toList();
    return !missing.isEmpty()
        && missing.stream()
            .allMatch(thing ->
                thing.group(1).equals("program")
                    ? earlier.mayProvideAnything()
                    : earlier.provide(Resource.of(thing.group(1), thing.group(2))));
  }

  /**
   * Returns the plan, or why it would fail.
   *
   * @param path what the obstacles are about
   */
  <T> Plan<T> check(Plan<T> plan, RemotePath path) {
    List<Change> changes =
        switch (plan) {
          case Plan.Needed<T>(var needed, _) -> needed;
          case Plan.Action<T>(var needed, _) -> needed;
          default -> List.of();
        };
    List<Step> steps =
        changes.stream()
            .flatMap(change -> change.steps().stream())
            .filter(step -> changesFile(step, path))
            .toList();
    String reason =
        steps.isEmpty() || unlocks(steps.getFirst())
            ? ""
            : steps.stream().allMatch(FileObstacles::changesAttributes)
                ? attributes
                : !entry.isEmpty() || changes.stream().anyMatch(FileObstacles::createsFolders)
                    ? entry
                    : folder;
    boolean needsNoOwner = changes.stream().allMatch(change -> change.after().equals("absent"));
    return reason.isEmpty() || (needsNoOwner && ABOUT_OWNER.matcher(reason).lookingAt())
        ? plan
        : Plan.blocked("File cannot be changed", reason + ".");
  }

  /** Returns whether a step changes the path or something below it. */
  private static boolean changesFile(Step step, RemotePath path) {
    return switch (step) {
      case Step.Write write -> path.contains(write.path().value());
      case Step.Run(Command command) ->
          command.words().stream().anyMatch(word -> word.contains(DEFINES_ENTER))
              && command.words().stream().anyMatch(path::contains);
      default -> false;
    };
  }

  private static boolean createsFolders(Change change) {
    return change.steps().stream()
        .anyMatch(step ->
            step instanceof Step.Run(Command command)
                && command.words().stream().anyMatch(CREATES_FOLDERS.asPredicate()));
  }

  /** Returns whether a step makes an immutable file one that can be changed. */
  private static boolean unlocks(Step step) {
    return step instanceof Step.Run(Command command) && UNLOCKS.matcher(command.toString()).find();
  }

  private static boolean changesAttributes(Step step) {
    return step instanceof Step.Run(Command command)
        && ATTRIBUTE_PROGRAMS.contains(command.toString().split(" ", 2)[0]);
  }
}
