package dev.plumb.engine.session;

import dev.plumb.engine.hook.QuestionMemory.Question;
import dev.plumb.engine.session.PrefetchedAnswers.Answer;
import dev.plumb.remote.Exec;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The answers that a host has given before the first step or wait of a run. The check before an
 * apply collects them, and the apply takes them in place of asking again. Used by one thread at a
 * time.
 */
final class FirstAnswers {

  /** Bounds the memory for all hosts of a run, in bytes. */
  static final long BUDGET = 32 << 20;

  private static final int BYTES_OF_ENTRY = 500;

  private final Map<Question, Answer> answers = new HashMap<>();
  private final AtomicLong room;

  /**
   * @param room what is left of the budget; 0 for a run that collects nothing
   */
  FirstAnswers(AtomicLong room) {
    this.room = room;
  }

  void add(Question question, Answer answer) {
    if (room.get() > 0
        && answer.result() instanceof Exec.Exited exited
        && !question.command().isUnshared()
        && !answers.containsKey(question)
        && room.addAndGet(-BYTES_OF_ENTRY - exited.stdout().size() - exited.stderr().size()) > 0) {
      answers.put(question, answer);
    }
  }

  void takeFrom(FirstAnswers check) {
    answers.putAll(check.answers);
    check.answers.clear();
  }

  boolean has(Question question) {
    return answers.containsKey(question);
  }

  boolean isEmpty() {
    return answers.isEmpty();
  }

  Optional<List<Answer>> find(List<Question> questions) {
    return questions.stream().allMatch(answers::containsKey)
        ? Optional.of(questions.stream().map(answers::get).toList())
        : Optional.empty();
  }

  void remove(List<Question> questions) {
    questions.forEach(answers::remove);
  }

  void clear() {
    answers.clear();
  }
}
