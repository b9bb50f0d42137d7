package dev.plumb.engine.session;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import java.util.ArrayList;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * What a session sends in one round trip: the steps of a call, the steps of upcoming calls, and
 * then probes.
 *
 * @param probes the calls whose readings the session caches
 */
public record Batch(
    ModuleCall<?, ?> call, CallSteps steps, Group group, List<ModuleCall<?, ?>> probes) {

  /**
   * The changes of upcoming calls that are made early.
   *
   * @param cacheVersion the {@link HostSession#cacheVersion} of the states that they are planned on
   */
  public record Group(List<EarlyChange<?, ?>> changes, int cacheVersion) {
    public static final Group NONE = new Group(List.of(), 0);
  }

  /** Steps of plumb's own bookkeeping around those of a batch. One that fails prevents them. */
  public record Frame(List<Step> before, List<Step> after) {
    public static final Frame NONE = new Frame(List.of(), List.of());

    public Frame around(Frame inner) {
      return new Frame(
          Stream.concat(before.stream(), inner.before.stream()).toList(),
          Stream.concat(inner.after.stream(), after.stream()).toList());
    }

    List<Step> around(List<Step> steps) {
      return Stream.of(before, steps, after).flatMap(List::stream).toList();
    }

    Map<Step, List<Exec>> results(List<Exec> ended, int steps) {
      IdentityHashMap<Step, List<Exec>> results = new IdentityHashMap<>();
      List<Step> own = around(List.of());
      for (int i = 0; i < own.size(); i++) {
        int position = i < before.size() ? i : i + steps;
        if (position < ended.size()) {
          results.computeIfAbsent(own.get(i), _ -> new ArrayList<>()).add(ended.get(position));
        }
      }
      return results;
    }

    /** Returns how the steps within ended. What kept them from starting counts for the first. */
    List<Exec> within(List<Exec> ended, int steps) {
      return !ended.isEmpty() && ended.size() <= before.size()
          ? List.of(ended.getLast())
          : ended.stream().skip(before.size()).limit(steps).toList();
    }
  }
}
