/**
 * Mesos: modules {@code mesos_master} and {@code mesos_agent}. Only one daemon of each kind may be
 * down at a time: read {@link dev.plumb.host.systemd.RollingRestart} first.
 */
@NullMarked
package dev.plumb.builtin.cluster.mesos;

import org.jspecify.annotations.NullMarked;
