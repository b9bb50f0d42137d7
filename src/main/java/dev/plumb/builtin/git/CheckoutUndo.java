package dev.plumb.builtin.git;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.PathUse;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.Words;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Returns a checkout to its former commit, without the remote and without force. The files that the
 * task has discarded return from their copies, so the commit leaves them alone.
 */
final class CheckoutUndo {

  private static final ShellScript QUERY =
      ShellScript.of(CheckoutUndo.class, "git-undo-query.sh").with("NOTE", GitRecovery.NOTE);
  private static final ShellScript RETURN = ShellScript.of(CheckoutUndo.class, "git-undo.sh");

  /** Replaces the bytes of a name that is not UTF-8. */
  private static final char UNDECODED = '\uFFFD';

  private CheckoutUndo() {}

  static UndoScope scope(GitSpec spec, GitState before, GitState after) {
    if (spec.bare()
        || !(before instanceof GitState.Checkout former)
        || !(after instanceof GitState.Checkout next)
        || former.commit().isEmpty()) {
      return UndoScope.IMPOSSIBLE;
    }
    List<String> edited =
        former.edited().stream()
            .filter(name -> name.chars().noneMatch(each -> each == '"' || each == UNDECODED))
            .limit(UndoScope.MAX_ENTRIES)
            .toList();
    UndoScope files =
        UndoScope.NOTHING
            .and(PathUse.Access.LINK, edited.stream().map(spec.dest()::child))
            .completeIf(
                edited.size() == former.edited().size()
                    && former.modified() == !edited.isEmpty()
                    && !spec.trackSubmodules()
                    && spec.archive().isEmpty()
                    && List.of(spec.url(), "file://" + spec.url()).contains(former.url()));
    if (former.commit().startsWith(next.commit())) {
      return files.completeIf(!edited.isEmpty() && former.differences().isEmpty());
    }
    String dest = spec.dest().value();
    // The arguments of both scripts after the directory and the commit.
    List<String> detail =
        new ArrayList<>(
            List.of(
                former.branch(),
                spec.executable(),
                String.valueOf(spec.recursive()),
                spec.umask().map(Object::toString).orElse(""),
                former.foreign() ? "foreign" : ""));
    detail.addAll(edited);
    Thing thing =
        new Thing(
            "git",
            UndoScope.CHECKOUT,
            dest,
            "",
            List.of(dest),
            former.commit(),
            Words.join(detail));
    return files.and(thing, thing.with(next.commit()));
  }

  static Probe<Restorer.Found> restore(Thing left, Thing desired) {
    if (!desired.value().matches("[0-9a-f]+")) {
      throw new IllegalArgumentException("must be a commit");
    }
    return Probe.of(
        command(QUERY, desired),
        answer ->
            answer.succeeded() && answer.out().lines().count() >= 2
                ? Reading.of(found(left, desired, answer.out().lines().toList()))
                : Reading.unreadable("git could not be asked: " + answer.err().strip()));
  }

  private static Restorer.Found found(Thing left, Thing desired, List<String> lines) {
    String commit = lines.getFirst();
    List<String> detail = new ArrayList<>(Words.split(desired.detail()));
    detail.set(0, lines.get(1));
    Thing now = desired.with(commit, Words.join(detail));
    String former = GitModule.shorten(desired.value());
    Plan<?> plan;
    if (commit.equals(desired.value())) {
      plan = Plan.inSync();
    } else if (lines.size() > 2) {
      plan =
          Plan.refused(
              "Local changes in the checkout",
              "%s stays as it is, because the commit %s would overwrite these files. Save them, and undo again:\n    %s"
                  .formatted(
                      left.name(), former, String.join("\n    ", lines.subList(2, lines.size()))));
    } else {
      Step step = new Step.Run(command(RETURN, desired).uninterrupted());
      plan =
          Plan.of(List.of(Change.of("commit", GitModule.shorten(commit), former, step)), desired);
    }
    // A task can name a shortened commit.
    return new Restorer.Found(
        commit.startsWith(left.value()) ? left : now, plan, UndoScope.of(now, desired));
  }

  private static Command command(ShellScript script, Thing desired) {
    List<String> words = new ArrayList<>(List.of(desired.name(), desired.value()));
    words.addAll(Words.split(desired.detail()));
    return script
        .command(words.toArray(String[]::new))
        .withEnvironment(Map.of("GIT_TERMINAL_PROMPT", "0", "GIT_OPTIONAL_LOCKS", "0"))
        .withTimeout(Duration.ofMinutes(30));
  }
}
