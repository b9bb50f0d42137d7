package dev.plumb.engine.vars;

import java.util.HashSet;
import java.util.Objects;
import java.util.Set;

/** Which variables of a host a rendering depends on, as long as no task has run. */
public final class HostDependence {

  /** Stands for all variables that list the hosts of the play. */
  public static final String PLAY_HOSTS = "ansible_play_hosts";

  private final Set<String> inventoryVars = new HashSet<>();
  private final Set<String> taskVars = new HashSet<>();
  private Set<String> ofLoop = Set.of();
  private boolean onMore;

  /** Records a variable that was searched in the host's part of the inventory. */
  void addInventoryVar(String name) {
    inventoryVars.add(name);
  }

  /** Records that something else of the host was used, such as its name or its groups. */
  public void addMore() {
    onMore = true;
  }

  /** Adds what another rendering depends on. */
  public void addAll(HostDependence other) {
    inventoryVars.addAll(other.inventoryVars);
    taskVars.addAll(other.taskVars);
    onMore |= other.onMore;
  }

  /** Returns whether the result for one host is certain to be that for the other. */
  public boolean isMetBy(HostVars one, HostVars other) {
    return !onMore
        && inventoryVars.stream()
            .allMatch(
                name -> Objects.equals(one.inventory().get(name), other.inventory().get(name)));
  }

  /** Returns the variables in use that tasks can set. */
  public Set<String> taskVars() {
    return taskVars;
  }

  /** Returns those of them that decide the items of the loop. */
  public Set<String> taskVarsOfLoop() {
    return ofLoop;
  }

  public void setLoop(HostDependence loop) {
    ofLoop = loop.taskVars;
  }
}
