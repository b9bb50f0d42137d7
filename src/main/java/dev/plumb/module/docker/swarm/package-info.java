/**
 * The nodes of a swarm: module {@code docker_swarm}. Read {@link
 * dev.plumb.module.docker.swarm.SwarmPlanner} first.
 */
@NullMarked
package dev.plumb.module.docker.swarm;

import org.jspecify.annotations.NullMarked;
