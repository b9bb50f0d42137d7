@NullMarked
package dev.plumb.builtin.cluster.calico;

import org.jspecify.annotations.NullMarked;
