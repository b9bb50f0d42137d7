package dev.plumb.engine.session;

import dev.plumb.engine.predict.PendingChanges;

/** A host at one address, whatever port, user or password a session has. Compared by identity. */
public final class Machine {
  final PendingChanges pendingChanges = new PendingChanges();

  Machine() {}
}
