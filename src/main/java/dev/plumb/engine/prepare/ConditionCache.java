package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.language.template.Scope;
import dev.plumb.language.template.Templates;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiPredicate;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * Evaluates a condition once for each host, as long as the variables that it has read stay the
 * same. Thread-safe.
 *
 * <p>The condition of a block or an import applies to each of its tasks and items, and any of them
 * may see other values. So each use repeats the reads of the last evaluation, in their order and in
 * its own scope. That is what an evaluation would do up to the first difference, so the scope notes
 * the same uses and gathers the same facts.
 */
final class ConditionCache {
  /** For all hosts together. */
  private static final int MAX_CONDITIONS = 20_000;

  private static final int MIN_PER_HOST = 16;

  /** A condition that searches a list can read a variable for each item. */
  private static final int MAX_READS = 200;

  /** With more, a version of {@code hostvars} for each host would take quadratic memory. */
  private static final int FEW_HOSTS = 20;

  private final RunVars run;
  private final Templates templates;

  /** By identity: equal texts can be in different languages. */
  private final Map<HostVars, Map<Value, Evaluation>> byHost = new ConcurrentHashMap<>();

  ConditionCache(RunVars run, Templates templates) {
    this.run = run;
    this.templates = templates;
  }

  /** As {@link Templates#holds}. An error is not kept. */
  boolean holds(Value condition, HostVars host, HostScope scope) {
    Map<Value, Evaluation> known =
        byHost.computeIfAbsent(host, _ -> Collections.synchronizedMap(new IdentityHashMap<>(4)));
    Evaluation evaluation = known.get(condition);
    if (evaluation == null || !evaluation.isValidIn(scope)) {
      Recording recording = new Recording();
      evaluation =
          new Evaluation(recording.reads, evaluate(condition, new RecordedScope(scope, recording)));
      int hosts = run.inventorySize();
      if (recording.isRepeatable && (hosts <= FEW_HOSTS || !scope.usedHostVars())) {
        if (known.size() > Math.max(MIN_PER_HOST, MAX_CONDITIONS / (hosts + 1))) {
          known.clear();
        }
        known.put(condition, evaluation);
      }
    }
    return evaluation.result().getAsBoolean();
  }

  private BooleanSupplier evaluate(Value condition, Scope scope) {
    try {
      boolean holds = templates.holds(condition, scope);
      return () -> holds;
    } catch (UnknownValueException e) {
      return () -> {
        throw e;
      };
    }
  }

  /**
   * A call of a scope.
   *
   * @param scope its number: that of the task is the first, and those of other hosts follow
   * @param isSame repeats the call, and adds a scope that it opens to the list
   */
  private record Read(int scope, BiPredicate<Scope, List<Scope>> isSame) {}

  private record Evaluation(List<Read> reads, BooleanSupplier result) {
    boolean isValidIn(Scope scope) {
      List<Scope> scopes = new ArrayList<>(List.of(scope));
      try {
        for (Read read : reads) {
          if (!read.isSame().test(scopes.get(read.scope()), scopes)) {
            return false;
          }
        }
        return true;
      } catch (BadInputException | UnknownValueException _) {
        // An evaluation reports it at its place, or does without the value.
        return false;
      }
    }
  }

  /** The reads of one evaluation, and whether its result follows from them alone. */
  private static final class Recording {
    private final List<Read> reads = new ArrayList<>();
    private int scopes;
    private boolean isRepeatable = true;

    /** A template can go on after a call has thrown. */
    <T> T call(Supplier<T> call) {
      boolean wasRepeatable = isRepeatable;
      isRepeatable = false;
      T result = call.get();
      isRepeatable = wasRepeatable;
      return result;
    }

    void add(Read read) {
      isRepeatable &= reads.size() < MAX_READS;
      if (isRepeatable) {
        reads.add(read);
      }
    }
  }

  /**
   * Equal values can differ in their language, and in what is a template. But each lookup makes
   * magic and unknown variables anew.
   */
  @SuppressWarnings("ReferenceEquality")
  private static boolean isSame(Value one, Value other) {
    if (one == other) {
      return true;
    }
    if (one instanceof Value.Unknown first && other instanceof Value.Unknown second) {
      return first.why().equals(second.why());
    }
    return isPlain(one) && isPlain(other) && one.equals(other);
  }

  private static boolean isSame(Optional<Value> one, Optional<Value> other) {
    return one.isPresent() == other.isPresent()
        && (one.isEmpty() || isSame(one.get(), other.get()));
  }

  private static boolean isPlain(Value value) {
    return value instanceof Value.Bool
        || (value instanceof Value.Text text && !text.template() && !text.place().known());
  }

  /** A scope whose calls go into a recording. Its reads must not keep it alive. */
  private static final class RecordedScope implements Scope {
    private final Scope scope;
    private final Recording recording;
    private final int number;

    RecordedScope(Scope scope, Recording recording) {
      this.scope = scope;
      this.recording = recording;
      this.number = recording.scopes++;
    }

    @Override
    public Optional<Value> lookup(String name) {
      Optional<Value> found = recording.call(() -> scope.lookup(name));
      recording.add(new Read(number, (now, _) -> isSame(found, now.lookup(name))));
      return found;
    }

    @Override
    public Value.Entries complete(Value.Entries known, String path, Optional<String> member) {
      Value.Entries all = recording.call(() -> scope.complete(known, path, member));
      recording.add(new Read(number, (now, _) -> isSame(all, now.complete(known, path, member))));
      return all;
    }

    @Override
    public Optional<Scope> scopeOf(String path) {
      Optional<Scope> other = recording.call(() -> scope.scopeOf(path));
      boolean isPresent = other.isPresent();
      recording.add(
          new Read(
              number,
              (now, scopes) -> now.scopeOf(path).map(scopes::add).isPresent() == isPresent));
      return other.map(each -> new RecordedScope(each, recording));
    }

    @Override
    public void noteMember(String path, String name, Value member) {
      scope.noteMember(path, name, member);
    }

    @Override
    public List<String> folders() {
      noteVarying();
      return scope.folders();
    }

    @Override
    public List<String> hosts(String pattern) {
      noteVarying();
      return scope.hosts(pattern);
    }

    @Override
    public Set<String> names() {
      noteVarying();
      return scope.names();
    }

    @Override
    public Set<String> suggestions() {
      return scope.suggestions();
    }

    @Override
    public void refuseIfSpeculative() {
      noteVarying();
      scope.refuseIfSpeculative();
    }

    @Override
    public VaryingValues varying() {
      noteVarying();
      return scope.varying();
    }

    private void noteVarying() {
      recording.isRepeatable = false;
    }
  }
}
