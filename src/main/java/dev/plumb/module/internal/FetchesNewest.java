package dev.plumb.module.internal;

/**
 * The spec of a task whose actions take whatever a source has now. A difference that such an action
 * corrects has no label, because its repair could deploy something new.
 */
public interface FetchesNewest {}
