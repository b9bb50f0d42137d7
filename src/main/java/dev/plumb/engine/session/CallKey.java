package dev.plumb.engine.session;

import dev.plumb.engine.prepare.ModuleCall;

/** The key of what is known about a call: the same call with the same arguments. */
record CallKey(ModuleCall<?, ?> call) {
  @Override
  public boolean equals(Object other) {
    return other instanceof CallKey that && call.hasSameProbeAs(that.call);
  }

  @Override
  public int hashCode() {
    return System.identityHashCode(call.instance()) * 31 + call.index();
  }
}
