package dev.plumb.engine.prepare;

import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Task;
import java.util.regex.Pattern;

/** What a task asks of HAProxy, by a command of its socket or by the module {@code haproxy}. */
public enum BalancerOrder {
  LEAVE("disable server |set server .* state (drain|maint)", "disabled|drain"),
  RETURN("enable server |set server .* state ready", "enabled");

  private final String command;
  private final String state;

  BalancerOrder(String command, String state) {
    this.command = command;
    this.state = state;
  }

  public boolean is(Task task) {
    boolean isModule = ("." + task.module()).endsWith(".haproxy");
    if (!isModule && !task.has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return false;
    }
    String args = task.args().toString();
    return (isModule || args.contains(" server "))
        && Pattern.compile(isModule ? "state\\W+(" + state + ")" : command).matcher(args).find();
  }
}
