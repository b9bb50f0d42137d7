package dev.plumb.engine.session;

import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.value.Content;
import dev.plumb.value.Sha256;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The steps of consecutive calls, with consecutive edits of one file folded into one write. If that
 * write fails, the first of its calls has failed and the others have not begun.
 */
final class FoldedSteps {

  private static final Exec DONE = Exec.Exited.of(0, "", "");

  private final List<Step> steps = new ArrayList<>();

  /** For each of these steps, the call that gets its result. */
  private final List<Integer> calls = new ArrayList<>();

  /** For each of these steps, how many original ones are folded into it after the first. */
  private final List<Integer> folded = new ArrayList<>();

  /** The markers that were written before the last step. */
  private List<Step> markers = List.of();

  FoldedSteps(List<CallSteps> ofCalls) {
    for (int i = 0; i < ofCalls.size(); i++) {
      add(i, ofCalls.get(i));
    }
  }

  private void add(int position, CallSteps call) {
    Optional<Step.Write> both =
        !steps.isEmpty()
                && steps.getLast() instanceof Step.Write first
                && call.own().size() == 1
                && call.own().getFirst() instanceof Step.Write second
                && (call.markers().isEmpty() || call.markers().equals(markers))
            ? fold(first, second)
            : Optional.empty();
    if (both.isPresent()) {
      steps.set(steps.size() - 1, both.get());
      folded.set(folded.size() - 1, folded.getLast() + call.all().size());
      return;
    }
    markers = call.markers();
    for (Step step : call.all()) {
      steps.add(step);
      calls.add(position);
      folded.add(0);
    }
  }

  private static Optional<Step.Write> fold(Step.Write first, Step.Write second) {
    // A validation must see each content, and a backup must keep it.
    boolean onlyEdits =
        first.validate().isEmpty()
            && !first.backup()
            && second.equals(with(first, second.content(), Optional.of(first.content().sha256())));
    return onlyEdits
        ? Optional.of(with(first, second.content(), first.replaces()))
        : Optional.empty();
  }

  private static Step.Write with(Step.Write write, Content content, Optional<Sha256> replaces) {
    return new Step.Write(
        write.path(),
        content,
        write.mode(),
        write.owner(),
        write.group(),
        write.validate(),
        write.backup(),
        write.follow(),
        write.intoMountPoint(),
        replaces);
  }

  /** Returns the steps to send. */
  List<Step> steps() {
    return steps;
  }

  /** Returns the position of the call that gets the result of a step that is sent. */
  int callOf(int step) {
    return calls.get(step);
  }

  /** Returns how the original steps ended, up to the first that failed. */
  List<Exec> unfold(List<Exec> ended) {
    List<Exec> all = new ArrayList<>();
    for (int i = 0; i < ended.size(); i++) {
      all.add(ended.get(i));
      if (ended.get(i).exitedWithZero()) {
        all.addAll(Collections.nCopies(folded.get(i), DONE));
      }
    }
    return all;
  }
}
