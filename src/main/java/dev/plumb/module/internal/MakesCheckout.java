package dev.plumb.module.internal;

/** A spec whose task clones a repository, and changes only the paths of its footprint. */
public interface MakesCheckout {

  /** Returns the commit in a state of its module; empty if it has none. */
  String commit(Object state);
}
