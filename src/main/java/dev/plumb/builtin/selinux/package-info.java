/** SELinux: its mode and its booleans. */
@NullMarked
package dev.plumb.builtin.selinux;

import org.jspecify.annotations.NullMarked;
