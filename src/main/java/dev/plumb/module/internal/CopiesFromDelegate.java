package dev.plumb.module.internal;

import dev.plumb.value.Value;
import java.util.Optional;

/** A module that copies to the task's own host, from the host that {@code delegate_to} names. */
public interface CopiesFromDelegate {

  /** Returns the arguments that every delegation to a host implies. */
  Value.Entries delegatedArgs();

  /** Returns the further arguments with which the delegate reaches the task's host. */
  Value.Entries argsToReach(String address, Optional<Value> user, Optional<Value> port);
}
