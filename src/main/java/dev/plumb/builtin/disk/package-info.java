/** Mount points and file systems. */
@NullMarked
package dev.plumb.builtin.disk;

import org.jspecify.annotations.NullMarked;
