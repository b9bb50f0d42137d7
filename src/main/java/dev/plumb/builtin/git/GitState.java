package dev.plumb.builtin.git;

import dev.plumb.change.Change;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;

/** What is in the directory of a checkout, and what the remote repository has. */
sealed interface GitState {

  /** The host has no git. */
  record NoGit() implements GitState {}

  /** The directory has other files in it. */
  record Occupied() implements GitState {}

  /** Nothing, or an empty directory. */
  record Missing(Optional<Wanted> wanted) implements GitState {}

  /**
   * A checkout.
   *
   * @param commit empty if a checkout did not finish
   * @param modified whether files that git tracks were changed
   * @param unpublished whether there are commits that the remote did not have
   * @param wanted empty if the task does not update
   * @param differences what else an update changes, such as the branch
   * @param branch empty if it is on none, or if that is not known
   * @param edited the modified files, for an undo
   * @param foreign whether git works in it although it belongs to another user
   */
  record Checkout(
      String commit,
      String url,
      boolean modified,
      boolean unpublished,
      Optional<Wanted> wanted,
      String gitDirectory,
      List<Change> differences,
      String branch,
      @Canonical.Omitted List<String> edited,
      @Canonical.Omitted boolean foreign)
      implements GitState {

    Checkout(
        String commit,
        String url,
        boolean modified,
        boolean unpublished,
        Optional<Wanted> wanted,
        String gitDirectory,
        List<Change> differences) {
      this(
          commit,
          url,
          modified,
          unpublished,
          wanted,
          gitDirectory,
          differences,
          "",
          List.of(),
          false);
    }
  }

  /**
   * The wanted version in the remote repository.
   *
   * @param commit for a shortened one, its begin
   * @param branch empty for a tag or commit
   */
  record Wanted(String commit, Optional<String> branch) {}

  ShellScript QUERY =
      ShellScript.of(GitState.class, "git-state-query.sh").with("NOTE", GitRecovery.NOTE);

  ShellScript BARE_QUERY = ShellScript.of(GitState.class, "git-bare-query.sh");

  static Probe<GitState> probe(GitSpec spec) {
    Command question =
        (spec.bare() ? BARE_QUERY : QUERY)
            .command(
                spec.executable(),
                spec.dest().value(),
                spec.url(),
                spec.version(),
                spec.remote(),
                String.valueOf(spec.cloneMissing()),
                String.valueOf(spec.update()),
                spec.remoteReference())
            .withEnvironment(spec.environment())
            .withTimeout(Duration.ofMinutes(2));
    return Probe.of(question, answer -> parse(spec, answer));
  }

  static Reading<GitState> parse(GitSpec spec, Exec.Exited answer) {
    if (!answer.succeeded()) {
      return Reading.unreadable("git could not be asked: " + answer.err().strip());
    }
    Map<String, String> local = new LinkedHashMap<>();
    Map<String, String> refs = new LinkedHashMap<>();
    List<String> edited = new ArrayList<>();
    for (String line : answer.out().lines().toList()) {
      String[] words = line.split("\t", 2);
      if (words.length == 2) {
        // The branch that HEAD stands for comes first.
        refs.putIfAbsent(words[0].startsWith("ref: ") ? "branch" : words[1], words[0]);
      } else if (line.startsWith("edited ")) {
        edited.add(line.substring("edited ".length()));
      } else {
        String[] fact = line.split(" ", 2);
        local.put(fact[0], fact.length == 2 ? fact[1] : "");
      }
    }
    if (local.containsKey("no-git") || local.containsKey("occupied")) {
      return Reading.of(local.containsKey("no-git") ? new NoGit() : new Occupied());
    }
    Optional<Wanted> wanted = refs.isEmpty() ? Optional.empty() : wanted(spec, refs);
    return Reading.of(
        local.containsKey("commit")
            ? new Checkout(
                local.getOrDefault("commit", ""),
                local.getOrDefault("url", ""),
                local.containsKey("modified"),
                local.containsKey("unpublished"),
                wanted,
                local.getOrDefault("directory", ""),
                differences(spec, local, refs, wanted),
                local.getOrDefault("on", ""),
                edited,
                local.containsKey("foreign"))
            : new Missing(wanted));
  }

  private static List<Change> differences(
      GitSpec spec, Map<String, String> local, Map<String, String> refs, Optional<Wanted> wanted) {
    List<Change> changes = new ArrayList<>();
    if (local.containsKey("on") && !local.getOrDefault("commit", "").isEmpty()) {
      String current = local.get("on").isEmpty() ? "none" : local.get("on");
      wanted
          .flatMap(Wanted::branch)
          .ifPresent(branch -> Change.addDifference(changes, "branch", current, branch));
    }
    // The tag may be newer than the checkout of its commit. Shallow checkouts can lack it.
    if (local.getOrDefault("tag", "unknown").isEmpty()
        && spec.depth().isEmpty()
        && refs.containsKey("refs/tags/" + spec.version())
        && wanted
            .filter(w -> w.branch().isEmpty() && w.commit().equals(local.get("commit")))
            .isPresent()) {
      changes.add(Change.of("tag", "missing", spec.version()));
    }
    if (local.containsKey("other-directory")) {
      changes.add(
          Change.of(
              "git directory",
              local.getOrDefault("directory", ""),
              spec.separateGitDir().orElseThrow()));
    }
    for (String part : List.of("submodules", "references", "archive")) {
      if (local.containsKey("old-" + part)) {
        changes.add(Change.of(part, "missing or outdated", "current"));
      }
    }
    return changes;
  }

  private static Optional<Wanted> wanted(GitSpec spec, Map<String, String> refs) {
    String name = spec.bare() ? "HEAD" : spec.version();
    if (name.equals("HEAD")) {
      return Optional.ofNullable(refs.get("HEAD"))
          .map(commit ->
              new Wanted(
                  commit,
                  Optional.ofNullable(refs.get("branch"))
                      .map(ref -> ref.replace("ref: refs/heads/", ""))));
    }
    for (String prefix : List.of("", "refs/heads/", spec.remote() + "/")) {
      if (name.startsWith(prefix)) {
        String branch = name.substring(prefix.length());
        String commit = refs.get("refs/heads/" + branch);
        if (commit != null) {
          return Optional.of(new Wanted(commit, Optional.of(branch)));
        }
      }
    }
    String tag = name.startsWith("refs/tags/") ? name : "refs/tags/" + name;
    // An annotated tag is an object that names its commit.
    return Optional.ofNullable(refs.get(tag + "^{}"))
        .or(() -> Optional.ofNullable(refs.get(tag)))
        .or(() ->
            Stream.of("", "refs/", "refs/heads/")
                .map(prefix -> refs.get(prefix + spec.remoteReference()))
                .filter(Objects::nonNull)
                .findFirst())
        .or(() -> spec.isCommit() ? Optional.of(name) : Optional.empty())
        .or(() -> Optional.of(""))
        .map(commit -> new Wanted(commit, Optional.empty()));
  }
}
