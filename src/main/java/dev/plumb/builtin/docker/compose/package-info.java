/**
 * Projects of Docker Compose: module {@code docker_compose_v2}. Read {@link
 * dev.plumb.builtin.docker.compose.ComposeProject} first.
 */
@NullMarked
package dev.plumb.builtin.docker.compose;

import org.jspecify.annotations.NullMarked;
