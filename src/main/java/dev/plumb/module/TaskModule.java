package dev.plumb.module;

import dev.plumb.change.Plan;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Keeps one kind of thing on one host as a playbook asks for it.
 *
 * <p>Planned for each host separately. What it shares with {@link ClusterModule} is in {@link
 * PlumbModule}.
 */
public non-sealed interface TaskModule<S extends Record, T> extends PlumbModule<S, T> {

  /**
   * The task itself as a read-only question, for a task that the playbook promises to change
   * nothing ({@code changed_when: false} with {@code check_mode: false}). Only modules that run
   * what a user wrote differ here from {@link #probe}.
   */
  default Probe<T> probePromisedReadOnly(S spec) {
    return probe(spec);
  }

  /** Whether what the user wrote is known to only read, even without the playbook's promise. */
  default boolean onlyReads(S spec) {
    return false;
  }

  /**
   * The probe for a task whose result nothing reads, without what only {@link #result} needs: such
   * as another digest of a large file.
   */
  default Probe<T> probeWithoutResult(S spec) {
    return probe(spec);
  }

  /**
   * Returns the state with the texts that earlier tasks of a check would have written, for a module
   * that edits texts.
   *
   * @param pending returns the text of a path if it would have been written
   */
  default T withPendingTexts(S spec, T found, Function<RemotePath, Optional<Bytes>> pending) {
    return found;
  }

  /**
   * Returns the state with what it lacks and earlier tasks of a check would provide, such as a
   * directory. The check then shows the changes of the task instead of the reason why it is
   * blocked. Optional; pure apart from its questions.
   */
  default T withPrerequisites(S spec, T found, EarlierTasks earlier) {
    return found;
  }

  /**
   * Returns the paths, trees and named resources that a task reads and writes. Pure.
   *
   * <p>By default, a task is taken to read and change what its probe and its steps name.
   */
  default Footprint footprint(S spec) {
    return Footprint.UNDECLARED;
  }

  /**
   * Returns the footprint with all else that the result depends on or changes, such as the files
   * that a compose file names. Only predictions use it: a host's record has {@link
   * #footprint(Record)}, whose paths must therefore stay as they were released. Optional; pure.
   */
  default Footprint footprint(S spec, T found) {
    return footprint(spec);
  }

  /**
   * Returns what a state, found or expected, shows of the footprint. Optional: with it, a check
   * reports fewer later tasks as unknown. Pure.
   */
  default Findings findings(S spec, T state) {
    return Findings.NONE;
  }

  /** Pure: no I/O, no clock, no randomness. */
  Plan<T> plan(S spec, T state);

  /**
   * Plans again after all steps succeeded; a remaining difference is a failure. Differs from {@link
   * #plan} where a state ages, which a long step would otherwise make a difference again.
   */
  default Plan<T> recheck(S spec, T after) {
    return plan(spec, after);
  }

  /**
   * What {@code register} keeps, beside {@code changed}, {@code failed} and the like, which the
   * engine adds.
   *
   * @param state what was found last: after the steps, when there were any
   * @param ran the endings of the steps that were begun
   */
  default Map<String, Value> result(S spec, T state, List<Exec> ran) {
    return Map.of();
  }

  /**
   * As {@link #result(Record, Object, List)}, after a change.
   *
   * @param before what was found before the steps
   */
  default Map<String, Value> result(S spec, T before, T state, List<Exec> ran) {
    return result(spec, state, ran);
  }

  /** Variables that the host has from here on: what {@code set_fact} is for. */
  default Map<String, Value> facts(S spec, T state) {
    return Map.of();
  }

  /** What a task does to the run itself. */
  default List<Effect> effects(S spec) {
    return List.of();
  }
}
