package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.RunVars;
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
import java.util.function.BooleanSupplier;

/**
 * Evaluates a condition once for each host, as long as the variables that it has read stay the
 * same. Thread-safe.
 *
 * <p>The condition of a block or an import applies to each of its tasks and items, and any of them
 * may see other values. So each use looks these variables up again, in their order and in its own
 * scope. That is what an evaluation would do up to the first difference, so the scope notes the
 * same uses and gathers the same facts.
 */
final class ConditionCache {
  /** For all hosts together. */
  private static final int MAX_CONDITIONS = 20_000;

  private static final int MIN_PER_HOST = 16;

  /** A condition that searches a list can look a variable up for each item. */
  private static final int MAX_LOOKUPS = 100;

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
      RecordingScope recording = new RecordingScope(scope);
      evaluation = new Evaluation(recording.lookups, evaluate(condition, recording));
      if (recording.isRepeatable) {
        if (known.size() > Math.max(MIN_PER_HOST, MAX_CONDITIONS / (run.inventorySize() + 1))) {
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

  private record Evaluation(List<Lookup> lookups, BooleanSupplier result) {
    boolean isValidIn(Scope scope) {
      try {
        for (Lookup lookup : lookups) {
          if (!lookup.hasFound(scope.lookup(lookup.name()))) {
            return false;
          }
        }
        return true;
      } catch (BadInputException | UnknownValueException _) {
        // The facts could not be gathered. An evaluation reports that at its place.
        return false;
      }
    }
  }

  private record Lookup(String name, Optional<Value> found) {
    boolean hasFound(Optional<Value> other) {
      return found.isPresent() && other.isPresent()
          ? isSame(found.get(), other.get())
          : found.isEmpty() && other.isEmpty();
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

    private static boolean isPlain(Value value) {
      return value instanceof Value.Bool
          || (value instanceof Value.Text text && !text.template() && !text.place().known());
    }
  }

  /** Notes the lookups of one evaluation, and whether its result follows from them alone. */
  private static final class RecordingScope implements Scope {
    private final Scope scope;
    private final List<Lookup> lookups = new ArrayList<>();
    private boolean isRepeatable = true;

    RecordingScope(Scope scope) {
      this.scope = scope;
    }

    @Override
    public Optional<Value> lookup(String name) {
      // The members of hostvars are made on use.
      boolean staysRepeatable =
          isRepeatable && !name.equals("hostvars") && lookups.size() < MAX_LOOKUPS;
      // A template can go on after a lookup has thrown.
      isRepeatable = false;
      Optional<Value> found = scope.lookup(name);
      if (staysRepeatable) {
        lookups.add(new Lookup(name, found));
        isRepeatable = true;
      }
      return found;
    }

    @Override
    public Value.Entries complete(Value.Entries known, String path, Optional<String> member) {
      isRepeatable &= !path.equals(HostVars.FACTS);
      return scope.complete(known, path, member);
    }

    @Override
    public Optional<Scope> scopeOf(String path) {
      Optional<Scope> other = scope.scopeOf(path);
      isRepeatable &= other.isEmpty();
      return other;
    }

    @Override
    public List<String> folders() {
      isRepeatable = false;
      return scope.folders();
    }

    @Override
    public List<String> hosts(String pattern) {
      isRepeatable = false;
      return scope.hosts(pattern);
    }

    @Override
    public Set<String> names() {
      isRepeatable = false;
      return scope.names();
    }

    @Override
    public Set<String> suggestions() {
      return scope.suggestions();
    }

    @Override
    public void refuseIfSpeculative() {
      isRepeatable = false;
      scope.refuseIfSpeculative();
    }

    @Override
    public void noteVarying() {
      isRepeatable = false;
    }
  }
}
