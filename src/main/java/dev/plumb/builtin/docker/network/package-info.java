/**
 * Networks: module {@code docker_network}. Read {@link
 * dev.plumb.builtin.docker.network.NetworkPlanner} first.
 */
@NullMarked
package dev.plumb.builtin.docker.network;

import org.jspecify.annotations.NullMarked;
