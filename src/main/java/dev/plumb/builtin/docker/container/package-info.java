/**
 * Containers: module {@code docker_container}. {@link
 * dev.plumb.builtin.docker.container.ContainerFields} compares the declaration with what docker
 * shows.
 */
@NullMarked
package dev.plumb.builtin.docker.container;

import org.jspecify.annotations.NullMarked;
