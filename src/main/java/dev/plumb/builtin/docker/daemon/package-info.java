/**
 * dockerd: module {@code docker_daemon}. Read {@link dev.plumb.builtin.docker.daemon.DaemonPlanner}
 * first.
 */
@NullMarked
package dev.plumb.builtin.docker.daemon;

import org.jspecify.annotations.NullMarked;
