package dev.plumb.module.internal;

import dev.plumb.module.Footprint;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.Resource;
import dev.plumb.value.RemotePath;
import java.util.List;

/**
 * A module that takes part in what tasks do across hosts, which the footprint of one host cannot
 * state. See docs/adr/0191-observed-resources.md.
 */
public interface Observes<S extends Record> {

  /** Returns the resources, of any host, after whose change the call may no longer be in sync. */
  default List<Resource> observed(S spec) {
    return List.of();
  }

  /** Returns the files of its own host after whose change it may no longer be in sync. */
  default List<RemotePath> inputs(S spec) {
    return List.of();
  }

  /** Returns what the call of a cluster module changes on a host. */
  default Footprint outputs(S spec) {
    return Footprint.NONE;
  }

  /** Returns the view of any module. */
  @SuppressWarnings("unchecked") // A module implements the interface for its own spec.
  static <S extends Record> Observes<S> of(PlumbModule<S, ?> module) {
    return module instanceof Observes<?> own ? (Observes<S>) own : new Observes<>() {};
  }
}
