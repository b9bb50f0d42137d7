package dev.plumb.engine.vars;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.language.function.VaryingValues;
import dev.plumb.language.template.Scope;
import dev.plumb.project.playbook.Inherited;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/**
 * The scope of a variable that a looped include passes. It has the item of that include, also in a
 * task whose own loop has a variable of the same name.
 *
 * @param name of the variable
 */
record ItemScope(
    HostScope outer, Task task, String name, Map<String, Value> loopVars, Consumer<Diagnostic> warn)
    implements Scope {

  /**
   * Returns the scope for a value, if it is part of such a variable and an item is hidden.
   *
   * @param current the scope that reads the value: the task's, or that of another such variable
   */
  static Optional<Scope> of(
      String path, Scope current, HostScope outer, Task task, Consumer<Diagnostic> warn) {
    String name = path.split("[.\\[]", 2)[0];
    Inherited.Binding binding = task.inherited().bindings().get(name);
    if (binding == null
        || !outer.lookup(name).equals(Optional.of(binding.written()))
        || binding.loopVars().entrySet().stream()
            .allMatch(each -> current.lookup(each.getKey()).equals(Optional.of(each.getValue())))) {
      return Optional.empty();
    }
    ItemScope scope = new ItemScope(outer, task, name, binding.loopVars(), warn);
    if (AnsibleRule.INCLUDE_VARS_SEE_INNER_ITEM.appliesTo(binding.written().place().language())) {
      if (scope.namesHiddenItem(binding.written())) {
        scope.warnOfInnerItem();
      }
      return Optional.empty();
    }

    return Optional.of(scope);
  }

  private String itemVar() {
    return String.valueOf(loopVars.get("ansible_loop_var"));
  }

  private boolean namesHiddenItem(Value written) {
    return !outer.lookup(itemVar()).equals(Optional.ofNullable(loopVars.get(itemVar())))
        && Pattern.compile("(?<![\\w.])" + Pattern.quote(itemVar()) + "\\b")
            .matcher(written.toString())
            .find();
  }

  /** A variable that fits only the inner item is meant for that. */
  @Override
  public Optional<Value> fallback(Supplier<Value> inReader) {
    try {
      return Optional.of(inReader.get());
    } catch (BadInputException _) {
      return Optional.empty();
    }
  }

  private void warnOfInnerItem() {

    warn.accept(
        Diagnostic.warning(
            "Loop variable hidden",
            outer.lookup(name).orElseThrow().place(),
            "In the task \"%s\", \"%s\" has the \"%s\" of an inner loop, and not that of its include. Give the include's item another name:\n    loop_control: {loop_var: outer_item}"
                .formatted(task.name(), name, itemVar())));
  }

  @Override
  public Optional<Value> lookup(String variable) {
    return Optional.ofNullable(loopVars.get(variable)).or(() -> outer.lookup(variable));
  }

  @Override
  public Optional<Scope> scopeOf(String path) {
    return of(path, this, outer, task, warn).or(() -> outer.scopeOfOtherHost(path));
  }

  @Override
  public Value.Entries complete(Value.Entries known, String path, Optional<String> member) {
    return outer.complete(known, path, member);
  }

  @Override
  public void noteMember(String path, String memberName, Value member) {
    outer.noteMember(path, memberName, member);
  }

  @Override
  public List<String> folders() {
    return outer.folders();
  }

  @Override
  public List<String> hosts(String pattern) {
    return outer.hosts(pattern);
  }

  @Override
  public Set<String> names() {
    return outer.names();
  }

  @Override
  public Set<String> suggestions() {
    return outer.suggestions();
  }

  @Override
  public void refuseIfSpeculative() {
    outer.refuseIfSpeculative();
  }

  @Override
  public VaryingValues varying() {
    return outer.varying();
  }
}
