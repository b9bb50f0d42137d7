@NullMarked
package dev.plumb.builtin.cluster.weave;

import org.jspecify.annotations.NullMarked;
