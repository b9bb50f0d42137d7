/**
 * Module {@code etcd_member}, which manages the membership of etcd clusters. Read {@link
 * dev.plumb.builtin.cluster.etcd.EtcdMemberModule} first, then {@code DecisionTable}, the decision
 * table, and {@code ClusterView}, its input.
 */
@NullMarked
package dev.plumb.builtin.cluster.etcd;

import org.jspecify.annotations.NullMarked;
