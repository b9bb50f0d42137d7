/** Weave, the alternative to Calico as container network: module {@code weave}. */
@NullMarked
package dev.plumb.builtin.cluster.weave;

import org.jspecify.annotations.NullMarked;
