/**
 * ZooKeeper: module {@code zookeeper}. Only one server of the ensemble may be down at a time: read
 * {@link dev.plumb.host.systemd.RollingRestart} first.
 */
@NullMarked
package dev.plumb.builtin.cluster.zookeeper;

import org.jspecify.annotations.NullMarked;
