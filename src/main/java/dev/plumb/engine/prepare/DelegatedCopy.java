package dev.plumb.engine.prepare;

import dev.plumb.module.ModuleTrait;
import dev.plumb.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Translates {@code delegate_to} into arguments, for a module with {@link
 * ModuleTrait#USES_OWN_HOST}.
 */
final class DelegatedCopy {

  /** The argument that names the task's host, for a delegate that connects to it. */
  static final String PEER = "peer";

  private DelegatedCopy() {}

  /** Returns the arguments that do not depend on the host. */
  static Value.Entries args(Task task) {
    return task.has(ModuleTrait.USES_OWN_HOST)
            && task.inherited().options().delegateTo().isPresent()
        ? Value.object("remote_src", true)
        : Value.Entries.EMPTY;
  }

  /** Returns the arguments with which another host reaches the task's host. */
  static Value.Entries argsToReach(HostName host, Function<String, Optional<Value>> variables) {
    String address = variables.apply("ansible_host").map(Value::toString).orElse(host.value());
    Map<String, Value> args = new HashMap<>();
    args.put("remote_src", Value.bool(true));
    args.put(
        PEER,
        Value.text(
            variables.apply("ansible_user").map(user -> user + "@").orElse("")
                + (address.contains(":") ? "[" + address + "]" : address)));
    variables.apply("ansible_port").ifPresent(port -> args.put("dest_port", port));
    return Value.map(args);
  }
}
