package dev.plumb.engine.prepare;

import dev.plumb.module.PlumbModule;
import dev.plumb.module.internal.CopiesFromDelegate;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.Optional;
import java.util.function.Function;

/**
 * The arguments that {@code delegate_to} implies for a module that {@link CopiesFromDelegate}.
 *
 * @param betweenHosts whether the delegate connects to the task's host
 */
record DelegatedCopy(Value.Entries args, boolean betweenHosts) {

  static final DelegatedCopy NONE = new DelegatedCopy(Value.Entries.EMPTY, false);

  /** Returns the arguments that do not depend on the host. */
  static DelegatedCopy of(Task task, PlumbModule<?, ?> module) {
    return CopiesFromDelegate.of(module)
        .filter(_ -> task.inherited().options().delegateTo().isPresent())
        .map(copies -> new DelegatedCopy(copies.delegatedArgs(), false))
        .orElse(NONE);
  }

  /** Returns the arguments with which another host reaches the task's host. */
  static DelegatedCopy toHost(
      CopiesFromDelegate copies, HostName host, Function<String, Optional<Value>> variables) {
    String address = variables.apply("ansible_host").map(Value::toString).orElse(host.value());
    Value.Entries reach =
        copies.argsToReach(
            address, variables.apply("ansible_user"), variables.apply("ansible_port"));
    return new DelegatedCopy(copies.delegatedArgs().overriddenBy(reach), true);
  }
}
