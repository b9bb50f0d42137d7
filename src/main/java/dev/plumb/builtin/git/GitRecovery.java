package dev.plumb.builtin.git;

/**
 * Takes back what an interrupted checkout wrote, so that git can begin again with all its checks.
 * Nothing is forced: only files whose content is in the repository are removed.
 */
final class GitRecovery {

  /**
   * A file in the directory {@code .git} from the first change to the last. Once files are written,
   * it names the commit.
   */
  static final String NOTE = "plumb-unfinished";

  private GitRecovery() {}
}
