/**
 * Services of a swarm: module {@code docker_swarm_service}. Read {@link
 * dev.plumb.module.docker.service.SwarmServicePlanner} first.
 */
@NullMarked
package dev.plumb.module.docker.service;

import org.jspecify.annotations.NullMarked;
