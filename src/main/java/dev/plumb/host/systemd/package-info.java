/**
 * systemd on a host, for all modules: names and states of units, when a unit was started, and the
 * restart of clustered services one host at a time ({@link dev.plumb.host.systemd.RollingRestart}).
 */
@NullMarked
package dev.plumb.host.systemd;

import org.jspecify.annotations.NullMarked;
