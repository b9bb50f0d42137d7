package dev.plumb.builtin.docker.swarm;

import dev.plumb.builtin.docker.swarm.SwarmSpec.NodeRole;
import dev.plumb.host.text.JsonView;
import dev.plumb.value.HostName;

/**
 * A node as the managers list it.
 *
 * @param owner the value of the label {@link #OWNER}, or the empty text
 * @param address without a port
 * @param role the role that it has, or is about to get
 * @param status {@code ready}, {@code down}, {@code disconnected} or {@code unknown}
 */
record SwarmNode(
    String id,
    String hostname,
    String owner,
    String address,
    NodeRole role,
    String status,
    Vote vote,
    String managerAddress) {

  /** The label with a node's name in the inventory, by which a wiped host finds its old node. */
  static final String OWNER = "plumb.host";

  /** The part of a node in the quorum of the managers. */
  enum Vote {
    NONE,
    REACHABLE,
    UNREACHABLE
  }

  static SwarmNode of(JsonView node) {
    JsonView manager = node.object("ManagerStatus");
    String managerAddress = manager.text("Addr");
    return new SwarmNode(
        node.text("ID"),
        node.object("Description").text("Hostname"),
        node.object("Spec").object("Labels").text(OWNER),
        // The status of a leader may have 0.0.0.0.
        managerAddress.isEmpty() ? node.object("Status").text("Addr") : withoutPort(managerAddress),
        node.object("Spec").text("Role").equals("manager") ? NodeRole.MANAGER : NodeRole.WORKER,
        node.object("Status").text("State"),
        managerAddress.isEmpty()
            ? Vote.NONE
            : manager.text("Reachability").equals("reachable") ? Vote.REACHABLE : Vote.UNREACHABLE,
        managerAddress);
  }

  static String withoutPort(String address) {
    return address.replaceFirst("^(?:\\[(.*)]|([^:]*)):\\d+$", "$1$2");
  }

  boolean isDown() {
    return status.equals("down") && vote != Vote.REACHABLE;
  }

  /** Returns whether it runs in its role. */
  boolean isSettled() {
    return status.equals("ready")
        && vote == (role == NodeRole.MANAGER ? Vote.REACHABLE : Vote.NONE);
  }

  String name() {
    return owner.isEmpty() ? hostname : owner;
  }

  SwarmNode withOwner(HostName host) {
    return new SwarmNode(id, hostname, host.value(), address, role, status, vote, managerAddress);
  }

  /** Returns the node after it has settled in a role. */
  SwarmNode withRole(NodeRole newRole) {
    boolean manages = newRole == NodeRole.MANAGER;
    return new SwarmNode(
        id,
        hostname,
        owner,
        address,
        newRole,
        status,
        manages ? Vote.REACHABLE : Vote.NONE,
        manages ? address + ":2377" : "");
  }
}
