package dev.plumb.language.function;

import dev.plumb.value.Redaction;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** What a filter, test or lookup can reach beyond its arguments. */
public interface Surroundings {

  /** Returns null if there is no such variable. */
  @Nullable Object variable(String name);

  /** Returns the names of all variables. */
  Set<String> variables();

  ControllerAccess controller();

  Redaction redaction();

  /** Returns the base of relative paths: the playbook's directory. */
  String folder();

  /**
   * Returns where a file is searched, in order.
   *
   * @param kind {@code files}, {@code templates} or {@code vars}
   */
  List<String> folders(String kind);

  /**
   * Renders a template file with more variables.
   *
   * @param name as the user wrote it
   * @param options of the lookup, among which are those of the syntax
   */
  Object renderFile(
      String name, String path, Map<String, Object> options, Map<String, Object> variables);

  /** Returns the hosts of the inventory that a pattern matches. */
  List<String> hosts(String pattern);

  Optional<JinjaPlugins> plugins();

  /** Unlike {@link #plugins}, it leaves the result reusable: see {@link JinjaPlugins#precedes}. */
  boolean pluginPrecedes(JinjaPlugins.Kind kind, String name);

  /** Returns the source of the time and of random values. The result is then not reused. */
  VaryingValues varying();

  default Instant now() {
    ControllerAccess machine = controller();
    return varying().time().orElseGet(machine::now);
  }

  /** Returns what a shell command of the control machine prints. */
  default String output(String command) {
    ControllerAccess machine = controller();
    return varying().output(command, () -> machine.output(command, folder()));
  }

  /** Counts a round of a loop against the limit of work. */
  void countStep();

  /** Counts the items of a value that a function or an operator reads. */
  void countItems(Object value);
}
