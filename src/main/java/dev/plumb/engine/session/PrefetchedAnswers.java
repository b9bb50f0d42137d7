package dev.plumb.engine.session;

import dev.plumb.engine.hook.QuestionMemory;
import dev.plumb.engine.hook.QuestionMemory.Question;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.value.HostName;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;

/**
 * Answers to questions that were sent before any task asked them: the facts that a play mentions,
 * and the late questions of the last run. An answer is used only for an equal question, so a wrong
 * guess has no effect. Used by one thread at a time.
 */
final class PrefetchedAnswers {

  /** An answer, and the time that it took on the host. */
  record Answer(Exec result, Duration time) {}

  private final HostName host;
  private final Optional<QuestionMemory> memory;
  private final IntSupplier epoch;
  private final Set<Question> unsent = new LinkedHashSet<>();
  private final Map<Question, Answer> answers = new HashMap<>();

  /** The questions that this run is certain to ask before it changes the host. */
  private final Set<Question> certain = new HashSet<>();

  /** What this run keeps for an apply, and what it has got from a check. */
  private final FirstAnswers collected;

  private final FirstAnswers inherited = new FirstAnswers(new AtomicLong());

  private int asOf;
  private boolean hasChanged;
  private boolean hasUsedInherited;

  /**
   * @param epoch changes with each step and each wait on any host
   */
  PrefetchedAnswers(
      HostName host, Optional<QuestionMemory> memory, IntSupplier epoch, FirstAnswers collected) {
    this.collected = collected;
    this.host = host;
    this.memory = memory;
    this.epoch = epoch;
    memory.ifPresent(last -> unsent.addAll(last.recall(host)));
  }

  /**
   * Adds questions to the next request that only reads. Steps on other hosts do not affect them.
   */
  void add(RunAs as, List<Command> commands) {
    List<Question> questions = questions(as, commands);
    questions.stream()
        .filter(question -> !certain.contains(question) || !answers.containsKey(question))
        .forEach(unsent::add);
    certain.addAll(questions);
  }

  /** Returns whether {@link #add} has added these questions, so that they need no guess. */
  boolean isCertain(RunAs as, List<Command> commands) {
    return !certain.isEmpty() && certain.containsAll(questions(as, commands));
  }

  /** Returns the questions that are still to be sent, once. */
  List<Question> takeUnsent() {
    List<Question> questions = unsent.stream().filter(each -> !inherited().has(each)).toList();
    questions.forEach(unsent::remove);
    if (!questions.isEmpty()) {
      expireGuesses();
    }
    return questions;
  }

  /** Notes an answer for the apply that may follow this run. */
  void collect(Question question, Answer answer) {
    if (epoch() == 0) {
      collected.add(question, answer);
    }
  }

  void inherit(PrefetchedAnswers check) {
    inherited.takeFrom(check.collected);
  }

  private FirstAnswers inherited() {
    if (epoch() != 0) {
      inherited.clear();
    }
    return inherited;
  }

  /** Removes and returns the answers that the check has got. */
  Optional<List<Answer>> takeInherited(RunAs as, List<Command> commands) {
    List<Question> questions = questions(as, commands);
    Optional<List<Answer>> found = inherited().find(questions);
    found.ifPresent(_ -> inherited.remove(questions));
    hasUsedInherited |= found.isPresent();
    return found;
  }

  boolean hasUsedInherited() {
    return hasUsedInherited;
  }

  void put(Question question, Answer answer) {
    // Any other result may be the fault of a different command; the task then asks for itself.
    if (answer.result() instanceof Exec.Exited) {
      answers.put(question, answer);
    }
  }

  /** Keeps answers that were just received, as if they were guesses. */
  void keep(RunAs as, List<Command> commands, List<Exec> results, int since) {
    expireGuesses();
    for (int i = 0; since == asOf && i < commands.size(); i++) {
      put(new Question(as, commands.get(i)), new Answer(results.get(i), Duration.ZERO));
    }
  }

  /** Returns a number that changes with each step and each wait on any host. */
  int epoch() {
    return epoch.getAsInt();
  }

  Optional<List<Answer>> find(RunAs as, List<Command> commands) {
    return find(questions(as, commands));
  }

  /** Returns the answers to the probe of a call, if all of them are here. */
  Optional<List<Answer>> find(ModuleCall<?, ?> call) {
    return inheritedFor(call)
        .or(() ->
            answers.isEmpty() || !isGuessable(call)
                ? Optional.empty()
                : find(call.runAs(), call.probe().questions()));
  }

  private Optional<List<Answer>> inheritedFor(ModuleCall<?, ?> call) {
    return inherited().isEmpty()
        ? Optional.empty()
        : inherited.find(questions(call.runAs(), call.probe().questions()));
  }

  /** Removes and returns the answers to a probe of plumb itself, which may ask again later. */
  Optional<List<Answer>> take(RunAs as, List<Command> commands) {
    if (answers.isEmpty() && unsent.isEmpty() && inherited.isEmpty()) {
      return Optional.empty();
    }
    List<Question> questions = questions(as, commands);
    Optional<List<Answer>> found = find(questions).or(() -> takeInherited(as, commands));
    for (Question question : questions) {
      answers.remove(question);
      unsent.remove(question);
      certain.remove(question);
    }
    return found;
  }

  private Optional<List<Answer>> find(List<Question> questions) {
    expireGuesses();
    return questions.stream().allMatch(answers::containsKey)
        ? Optional.of(questions.stream().map(answers::get).toList())
        : Optional.empty();
  }

  /** A guess may belong to a later play, which must see what has happened on other hosts. */
  private void expireGuesses() {
    if (asOf != epoch.getAsInt()) {
      asOf = epoch.getAsInt();
      answers.keySet().retainAll(certain);
    }
  }

  /** Discards all answers, because the host may have changed. */
  void invalidate() {
    answers.clear();
    inherited.clear();
    unsent.retainAll(certain);
    hasChanged = true;
  }

  /** Notes that a call has got its answers. */
  void used(ModuleCall<?, ?> call) {
    List<Command> commands = call.probe().questions();
    if (inheritedFor(call).isPresent()) {
      hasUsedInherited = true;
      // A second call of such a module may wait for another answer.
      if (!call.module().hasInertProbe()) {
        inherited.remove(questions(call.runAs(), commands));
      }
      return;
    }
    remember(call.runAs(), commands);
    for (Command command : commands) {
      if (command.isUnshared()) {
        answers.remove(new Question(call.runAs(), command));
      }
    }
  }

  /** Remembers the probe of a call that the first request could not have without a guess. */
  void remember(ModuleCall<?, ?> call) {
    if (isGuessable(call)) {
      remember(call.runAs(), call.probe().questions());
    }
  }

  /** After a change, the answer to a guess would be invalid before it is used. */
  void remember(RunAs as, List<Command> commands) {
    if (!hasChanged) {
      memory.ifPresent(next -> next.remember(host, questions(as, commands)));
    }
  }

  /** The environment of a task can select other programs, and may contain secrets. */
  private boolean isGuessable(ModuleCall<?, ?> call) {
    return memory.filter(each -> each.accepts(call.module())).isPresent()
        && !call.noLog()
        && call.environment().isEmpty();
  }

  private static List<Question> questions(RunAs as, List<Command> commands) {
    return commands.stream().map(command -> new Question(as, command)).toList();
  }
}
