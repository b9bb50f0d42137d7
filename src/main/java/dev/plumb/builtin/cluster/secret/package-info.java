/** Module {@code cluster_secret}: a secret that the hosts of a cluster share. */
@NullMarked
package dev.plumb.builtin.cluster.secret;

import org.jspecify.annotations.NullMarked;
