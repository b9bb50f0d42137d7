package dev.plumb.module.internal;

import dev.plumb.module.DecoratedModule;
import dev.plumb.module.PlumbModule;
import dev.plumb.value.Value;
import java.util.Optional;

/** A module that copies to the task's own host, from the host that {@code delegate_to} names. */
public interface CopiesFromDelegate {

  /** Returns the arguments that every delegation to a host implies. */
  default Value.Entries delegatedArgs() {
    return Value.object("remote_src", true);
  }

  /** Returns the further arguments with which the delegate reaches the task's host. */
  default Value.Entries argsToReach(String address, Optional<Value> user, Optional<Value> port) {
    String peer =
        user.map(name -> name + "@").orElse("")
            + (address.contains(":") ? "[" + address + "]" : address);
    return port.isPresent()
        ? Value.object("peer", peer, "dest_port", port.get())
        : Value.object("peer", peer);
  }

  static Optional<CopiesFromDelegate> of(PlumbModule<?, ?> module) {
    return DecoratedModule.innermost(module) instanceof CopiesFromDelegate own
        ? Optional.of(own)
        : Optional.empty();
  }
}
