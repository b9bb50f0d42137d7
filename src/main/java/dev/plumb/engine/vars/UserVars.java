package dev.plumb.engine.vars;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.language.template.Templates;
import dev.plumb.project.playbook.Become;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.util.Optional;

/** Reads the users that the variables and keywords of a task or a play name. */
public record UserVars(ConnectionOptions connection, Templates templates, HostScope scope) {

  /**
   * Returns the user to become, if any. As in Ansible, a variable overrides the keyword, and the
   * keyword overrides the command line.
   */
  public Optional<UserName> becomeUser(Become keywords) {
    boolean become =
        scope
            .lookup("ansible_become")
            .filter(value -> !templates.omits(value, scope))
            .or(keywords::become)
            .filter(value -> !templates.omits(value, scope))
            .map(value -> templates.holds(value, scope))
            .orElse(connection.become());
    if (!become) {
      return Optional.empty();
    }
    PluginVariables variables = scope.pluginVariables();
    String method = plugin("ansible_become_method", "sudo");
    return Optional.of(
        variables
            .variable(PluginOption.BECOME_USER, method)
            .filter(value -> !templates.omits(value, scope))
            .or(keywords::user)
            .filter(value -> !templates.omits(value, scope))
            .map(value -> userName(value, "become_user"))
            .or(() -> connection.becomeUser().map(UserName::of))
            .or(() ->
                variables
                    .setting(PluginOption.BECOME_USER, method)
                    .map(value -> userName(value, "become_user")))
            .orElse(UserName.ROOT));
  }

  public Optional<UserName> loginUser() {
    PluginVariables variables = scope.pluginVariables();
    return (variables.followsAnsible()
            ? variables.variable(
                PluginOption.USER,
                ConnectionVars.variablePrefix(plugin("ansible_connection", "ssh")))
            : scope.lookupAsWritten("ansible_user"))
        .filter(value -> !templates.omits(value, scope))
        .map(value -> userName(value, "remote_user"));
  }

  private UserName userName(Value written, String keyword) {
    try {
      return UserName.of(templates.render(written, scope).toString());
    } catch (IllegalArgumentException e) {
      throw new BadInputException(
          "Invalid user name", written.place(), "\"" + keyword + "\" " + e.getMessage() + ".");
    }
  }

  private String plugin(String variable, String otherwise) {
    return scope
        .lookup(variable)
        .filter(value -> !templates.omits(value, scope))
        .map(value -> PluginVariables.shortName(templates.render(value, scope).toString()))
        .orElse(otherwise);
  }
}
