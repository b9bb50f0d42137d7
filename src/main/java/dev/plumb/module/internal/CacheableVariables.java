package dev.plumb.module.internal;

/** The spec of a task whose variables can be facts as well. */
public interface CacheableVariables {
  boolean cacheable();
}
