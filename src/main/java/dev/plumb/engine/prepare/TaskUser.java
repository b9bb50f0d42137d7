package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.playbook.Task;
import dev.plumb.remote.RunAs;
import dev.plumb.template.Templates;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;

/** Determines the user that runs a task on a host. */
record TaskUser(
    Task task, HostVars host, ConnectionOptions connection, Templates templates, HostScope scope) {

  RunAs runAs() {
    // As in Ansible: a variable of the host overrides the keyword, and the keyword overrides the
    // command line.
    boolean become =
        scope
            .lookup("ansible_become")
            .or(() -> task.inherited().become().become())
            .map(value -> templates.holds(value, scope))
            .orElse(connection.become());
    if (!become) {
      return loginUser();
    }
    return RunAs.user(
        scope
            .lookup("ansible_become_user")
            .or(() -> task.inherited().become().user())
            .map(value -> userName(value, "become_user"))
            .or(() -> connection.becomeUser().map(UserName::of))
            .orElse(UserName.ROOT));
  }

  /** A play logs in to a host once: tasks of other login users run with sudo. */
  private RunAs loginUser() {
    if (host.loginUser().isEmpty()
        || task.inherited().options().delegateTo().isPresent()
        || ConnectionVars.leadElsewhere(task)) {
      return RunAs.LOGIN;
    }
    String login = host.loginUser().get();
    return scope
        .lookup("ansible_user")
        .map(value -> userName(value, "remote_user"))
        .filter(user -> !user.value().equals(login))
        .map(RunAs::user)
        .orElse(RunAs.LOGIN);
  }

  private UserName userName(Value written, String keyword) {
    try {
      return UserName.of(templates.render(written, scope).toString());
    } catch (IllegalArgumentException e) {
      throw new BadInputException(
          "Invalid user name", written.place(), "\"" + keyword + "\" " + e.getMessage() + ".");
    }
  }
}
