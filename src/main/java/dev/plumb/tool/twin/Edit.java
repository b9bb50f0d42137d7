package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.SourceText;
import java.nio.file.Path;
import java.util.Set;

/**
 * A part of the project that a change adds or alters.
 *
 * @param lines those of the file by which a task or a play is known; empty for a whole file
 * @param name that of a task, a variable or a host; what an include names
 */
public record Edit(Kind kind, ChangedFile file, Set<Integer> lines, String name) {
  public enum Kind {
    TASK,
    /** A task that a file on the host keeps from running, such as with {@code creates}. */
    GUARDED_TASK,
    /** An import, an include, or a role of a play. */
    INCLUDE,
    /** The keywords of a play. */
    PLAY,
    VARIABLE,
    REMOVED_VARIABLE,
    /** Its name is the line, which no report shows. */
    INVENTORY_LINE,
    /** An inventory that the test has not read. */
    OTHER_INVENTORY,
    FILE,
    /** A file that is gone, although a playbook names it. */
    REMOVED_FILE,
    /** A list of roles or collections, which are installed outside the repository. */
    REQUIREMENTS
  }

  Path path() {
    return file.path();
  }

  Place place() {
    int line = lines.stream().min(Integer::compare).orElse(0);
    return Place.of(SourceText.hidden(file.name(), ""), line, line == 0 ? 0 : 1);
  }

  /** Returns its name for people, with its place. */
  String title() {
    String at = file.name() + ":" + place().line();
    return switch (kind) {
      case TASK, GUARDED_TASK -> "the task \"%s\" (%s)".formatted(name, at);
      case INCLUDE -> "the use of %s (%s)".formatted(name, at);
      case PLAY -> "the play \"%s\" (%s)".formatted(name, at);
      case VARIABLE -> "the variable %s (%s)".formatted(name, at);
      case REMOVED_VARIABLE -> "the removal of the variable %s (%s)".formatted(name, file.name());
      case REMOVED_FILE -> "the removal of the file " + file.name();
      case INVENTORY_LINE -> "the line " + at;
      case FILE, OTHER_INVENTORY, REQUIREMENTS -> "the file " + file.name();
    };
  }
}
