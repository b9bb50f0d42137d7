/**
 * Tasks of cluster modules, which plan for all their hosts together. Read {@link
 * dev.plumb.engine.cluster.ClusterTaskRun} first.
 */
@NullMarked
package dev.plumb.engine.cluster;

import org.jspecify.annotations.NullMarked;
