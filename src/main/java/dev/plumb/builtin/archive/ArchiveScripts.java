package dev.plumb.builtin.archive;

import dev.plumb.remote.ShellScript;

/** The shell scripts of {@link ArchiveModule}. They read its arguments from the environment. */
final class ArchiveScripts {

  static final ShellScript QUERY = ShellScript.of(ArchiveScripts.class, "archive-query.sh");

  static final ShellScript PATHS = ShellScript.of(ArchiveScripts.class, "archive-paths.sh");

  static final ShellScript HOOKS = ShellScript.of(ArchiveScripts.class, "archive-hooks.sh");

  static final ShellScript REMOVE = ShellScript.of(ArchiveScripts.class, "archive-remove.sh");

  private ArchiveScripts() {}
}
