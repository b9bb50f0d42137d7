package dev.plumb.engine;

import java.util.Locale;

/** A way by which the call of a task reaches a host. */
public enum Route {
  OWN_TURN,
  EARLY_BATCH,
  FREE_STRATEGY,
  HANDLER,
  DELEGATE,
  OWN_CONNECTION,
  INDEPENDENT_HOSTS,
  QUORUM;

  /** Returns the name of the {@link MarkModule} that takes this route. */
  public String module() {
    return switch (this) {
      case INDEPENDENT_HOSTS -> "mark_each";
      case QUORUM -> "mark_all";
      default -> "mark_one";
    };
  }

  /**
   * Returns the part of a play that sends a task this way, which ends with a list of handlers. The
   * variable {@code deputy} must name the delegate.
   *
   * @param task the entries of a flow mapping, without a name
   * @param leader a missing file, whose change begins the early batch
   */
  public String tasks(String task, String leader) {
    String template =
        switch (this) {
          case OWN_TURN, INDEPENDENT_HOSTS, QUORUM -> "tasks: [TASK]\nhandlers:";
          case EARLY_BATCH ->
              """
              tasks:
                - {name: leader, mark_one: {path: 'LEADER'}, ignore_unreachable: true}
                - TASK
              handlers:
              """;
          case FREE_STRATEGY -> "strategy: free\ntasks: [TASK]\nhandlers:";
          case HANDLER ->
              """
              tasks: [{name: leader, mark_one: {path: 'LEADER'}, notify: subject}]
              handlers:
                - TASK
              """;
          case DELEGATE -> "tasks: [{block: [TASK], delegate_to: '${deputy}'}]\nhandlers:";
          case OWN_CONNECTION ->
              "tasks: [{block: [TASK], vars: {ansible_become_password: plumb-lab}}]\nhandlers:";
        };
    return template.replace("LEADER", leader).replace("TASK", "{name: subject, " + task + "}");
  }

  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }
}
