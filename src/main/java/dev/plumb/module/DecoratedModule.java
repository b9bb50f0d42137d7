package dev.plumb.module;

/** A module that adds to another one with the same spec. Its state contains the other's. */
public interface DecoratedModule<S extends Record, T, I> {

  TaskModule<S, I> inner();

  I innerState(T state);

  /** Returns a module without its decorators, which do not have its other interfaces. */
  static PlumbModule<?, ?> innermost(PlumbModule<?, ?> module) {
    return module instanceof DecoratedModule<?, ?, ?> outer ? innermost(outer.inner()) : module;
  }
}
