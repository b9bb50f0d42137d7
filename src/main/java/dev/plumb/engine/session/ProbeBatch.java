package dev.plumb.engine.session;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** The probes of calls that are sent in one request. */
final class ProbeBatch {

  private record Entry(CallKey key, Probe<?> probe) {}

  private final List<Entry> entries = new ArrayList<>();

  void add(ModuleCall<?, ?> call) {
    entries.add(new Entry(new CallKey(call), call.probe()));
  }

  List<Command> questions() {
    List<Command> questions = new ArrayList<>();
    entries.forEach(entry -> questions.addAll(entry.probe().questions()));
    return questions;
  }

  /**
   * Reads the answers to {@link #questions} into a cache.
   *
   * @param answers may continue with answers to other questions
   * @return the number of answers that it has read
   */
  int read(List<Exec> answers, ProbeCache<CallKey> cache, int asOf) {
    int used = 0;
    for (Entry entry : entries) {
      int end = used + entry.probe().questions().size();
      cache.put(entry.key(), entry.probe().read(answers.subList(used, end)), asOf);
      used = end;
    }
    return used;
  }

  /** Returns the call of each of the {@link #questions}. */
  List<ModuleCall<?, ?>> callsOfQuestions() {
    List<ModuleCall<?, ?>> calls = new ArrayList<>();
    for (Entry entry : entries) {
      calls.addAll(Collections.nCopies(entry.probe().questions().size(), entry.key().call()));
    }
    return calls;
  }
}
