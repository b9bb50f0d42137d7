package dev.plumb.engine.session;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What has happened outside a session that outdates its answers. Hosts run a task at the same time,
 * so their steps count for each other only when the task has ended. Any thread may call it.
 */
final class OutsideChanges {
  /** Which answers of a session are outdated. */
  enum Extent {
    NONE,
    /** Those of probes that may contact other hosts. */
    REMOTE,
    ALL
  }

  /** Counts the tasks with steps of one kind. */
  private static final class Counter {
    private final Set<Reader> actors = new HashSet<>();
    private int count;
  }

  /** How far one session has followed a counter. */
  private final class Reader {
    private final Counter counter;
    private int seen;

    private Reader(Counter counter) {
      this.counter = counter;
      this.seen = counter.count;
    }

    private void add() {
      counter.actors.add(this);
      touched.add(counter);
    }

    private boolean catchUp() {
      boolean behind = seen != counter.count;
      seen = counter.count;
      return behind;
    }
  }

  private final Counter steps = new Counter();
  private final Counter actions = new Counter();
  private final Map<Object, Counter> byMachine = new HashMap<>();
  private final Set<Counter> touched = new HashSet<>();

  /**
   * @param machine equal for sessions that lead to the same machine
   */
  synchronized View view(Object machine) {
    return new View(byMachine.computeIfAbsent(machine, _ -> new Counter()));
  }

  /** Lets the steps so far count for the other sessions. */
  synchronized void endTask() {
    for (Counter counter : touched) {
      counter.count++;
      if (counter.actors.size() == 1) {
        counter.actors.iterator().next().seen++;
      }
      counter.actors.clear();
    }
    touched.clear();
  }

  /** Outdates all answers of all sessions. */
  synchronized void addWait() {
    actions.count++;
  }

  /** The changes as one session sees them. */
  final class View {
    private final Reader ofSteps = new Reader(steps);
    private final Reader ofActions = new Reader(actions);
    private final Reader ofMachine;

    private View(Counter machine) {
      ofMachine = new Reader(machine);
    }

    /**
     * Records steps of this session.
     *
     * @param reachAnywhere whether any host may differ after them, as after a command or a wait
     */
    void addSteps(boolean reachAnywhere) {
      synchronized (OutsideChanges.this) {
        ofSteps.add();
        ofMachine.add();
        if (reachAnywhere) {
          ofActions.add();
        }
      }
    }

    /** Returns what has become outdated since the last call. */
    Extent take() {
      synchronized (OutsideChanges.this) {
        boolean anySteps = ofSteps.catchUp();
        boolean anyAction = ofActions.catchUp();
        if (ofMachine.catchUp() || anyAction) {
          return Extent.ALL;
        }
        return anySteps ? Extent.REMOTE : Extent.NONE;
      }
    }
  }
}
