package dev.plumb.engine.vars;

import dev.plumb.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * When and why a task is rendered.
 *
 * @param ahead whether its turn has not come, so that facts are not gathered for it
 * @param notYetSet names that earlier tasks set but have not set yet
 * @param isReported whether its errors are shown. A suggestion compares a name with all variables.
 * @param expected the values that some of those names will probably get, if the rendering is
 *     speculative
 */
public record Moment(
    boolean ahead,
    Predicate<String> notYetSet,
    boolean isReported,
    Optional<Map<String, Value>> expected) {

  public static final Moment NOW = new Moment(false, _ -> false, true, Optional.empty());

  /** With the variables that are set so far, and without gathering facts. */
  public static final Moment EARLY = new Moment(true, _ -> false, true, Optional.empty());

  public static Moment ahead(Set<String> notYetSet, boolean isReported) {
    return new Moment(true, notYetSet::contains, isReported, Optional.empty());
  }

  /** Facts are expected to stay as they are: most tasks only add some. */
  public static Moment speculative(Set<String> notYetSet, Map<String, Value> expected) {
    return new Moment(
        true,
        name ->
            notYetSet.contains(name) && !expected.containsKey(name) && !name.equals(HostVars.FACTS),
        false,
        Optional.of(expected));
  }

  public Moment withNotYetSet(Predicate<String> names) {
    return new Moment(ahead, names, isReported, expected);
  }
}
