/**
 * Services of a swarm: module {@code docker_swarm_service}. Read {@link
 * dev.plumb.builtin.docker.service.SwarmServicePlanner} first.
 */
@NullMarked
package dev.plumb.builtin.docker.service;

import org.jspecify.annotations.NullMarked;
