/**
 * The nodes of a swarm: module {@code docker_swarm}. Read {@link
 * dev.plumb.builtin.docker.swarm.SwarmPlanner} first.
 */
@NullMarked
package dev.plumb.builtin.docker.swarm;

import org.jspecify.annotations.NullMarked;
