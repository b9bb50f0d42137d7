package dev.plumb.module;

/**
 * What plumb must know of a task before it runs. A module declares it, so that nothing outside the
 * catalog knows a module by its name. What a task reads and writes is in its {@link Footprint}.
 */
public enum ModuleTrait {
  /** Takes a command line as its text; other arguments go under {@code args}. */
  TAKES_COMMAND_LINE,
  /** A shell reads its command line, with pipes and redirections. */
  RUNS_SHELL,
  /** Its arguments are expressions, not templates. */
  TAKES_EXPRESSIONS,
  /** Its arguments name variables without {@code ${}}. */
  NAMES_VARIABLES,
  /** Its local files are templates. */
  RENDERS_TEMPLATE,
  /** Creates files, with a mode that the umask decides unless the task sets it. */
  CREATES_FILES,
  /**
   * Its argument {@code name} is the value of the only setting that it manages.
   *
   * @deprecated Has no effect on a module with a footprint. Declare a {@link Resource} without a
   *     name, and the value as its setting.
   */
  @Deprecated
  SETS_ONE_VALUE,
  /**
   * Reads or writes files as a whole, not a part such as a line.
   *
   * @deprecated Has no effect on a module with a footprint. Declare {@link Footprint#reads} or
   *     {@link Footprint#writes}.
   */
  @Deprecated
  USES_WHOLE_FILES,
  /**
   * Changes only files that its arguments name: changes of others may go in the same request,
   * before or after it.
   *
   * @deprecated Has no effect on a module with a footprint. Declare {@link
   *     Footprint.Reach#NOTHING_ELSE}.
   */
  @Deprecated
  CHANGES_ONLY_NAMED_FILES,
  /**
   * Changes a part of a text file.
   *
   * @deprecated Has no effect on a module with a footprint. Declare {@link Footprint#edits}.
   */
  @Deprecated
  EDITS_TEXT,
  /**
   * Reads or changes everything below the directories that it names.
   *
   * @deprecated Has no effect on a module with a footprint. Declare {@link Footprint#readsTree} or
   *     {@link Footprint#writesTree}.
   */
  @Deprecated
  USES_DIRECTORY_TREES,
  /**
   * Installs packages, which bring files that no argument names.
   *
   * @deprecated Has no effect on a module with a footprint. Declare {@link
   *     Footprint.Reach#INSTALLS_PACKAGES}.
   */
  @Deprecated
  INSTALLS_PACKAGES,
  /** Has steps that may change nothing: the states before and after them are compared. */
  COMPARES_STATES,
  /** Gathers the facts of a host. */
  GATHERS_FACTS,
  /** Adds what it finds to the facts of a host. */
  ADDS_FACTS,
  /** Sets each of its arguments as a variable of the host. */
  SETS_VARIABLES,
  /**
   * Keeps templates in its arguments, which are rendered when a task uses the variables.
   *
   * @deprecated A property of a task, which plumb sets itself.
   */
  @Deprecated
  KEEPS_TEMPLATES,
  /** Checks the arguments of a role. */
  VALIDATES_ARGUMENTS,
  /** Prints a message to the person who runs plumb. */
  PRINTS_MESSAGE,
  /**
   * Prints its result; for a task without a playbook.
   *
   * @deprecated A property of a task, which plumb sets itself.
   */
  @Deprecated
  PRINTS_RESULT,
  /** Includes the tasks of a file. */
  INCLUDES_TASKS,
  /** Includes a role. */
  INCLUDES_ROLE,
  /** Includes a file of variables. */
  INCLUDES_VARS,
  /** Reads and writes files of the control machine, which any task may have changed. */
  READS_LOCAL_FILES,
  /** Changes the hosts and groups of the inventory. */
  CHANGES_INVENTORY,
  /** Adds a host to the inventory, once per play, with its arguments as the host's variables. */
  ADDS_HOST,
  /** Copies to the host of the task itself; {@code delegate_to} names where the files come from. */
  USES_OWN_HOST,
  /**
   * Leaves its command running on the host; the playbook declares it.
   *
   * @deprecated A property of a task, which plumb sets itself.
   */
  @Deprecated
  RUNS_IN_BACKGROUND,
  /** Shuts its host down, which therefore must not be the control machine. */
  STOPS_HOST,
  /** Asks the person who runs plumb, once for all hosts. */
  ASKS_USER,
  /** Controls the play: flushes handlers, ends the play. */
  CONTROLS_PLAY
}
