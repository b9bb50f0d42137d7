package dev.plumb.builtin.control;

import dev.plumb.module.Footprint;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.state.Probe;

/** A module that inspects nothing on its host. */
interface ControlModule<S extends Record> extends ReadOnlyModule<S, ControlModule.NoState> {

  /** What is found where nothing is probed. */
  enum NoState {
    NOTHING
  }

  @Override
  default Footprint footprint(S spec) {
    return Footprint.NONE;
  }

  @Override
  default Probe<NoState> probe(S spec) {
    return Probe.constant(NoState.NOTHING);
  }
}
