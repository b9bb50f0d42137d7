package dev.plumb.module.internal;

/** The spec of an edit that most lines of its file do not concern. */
public interface ReadsSomeLines {

  /**
   * Returns whether adding or removing a line may give the edit work that it did not have.
   *
   * @param line with its ending
   */
  boolean mayNotice(String line);
}
