/** Runs validators in a view of a host that has the pending files of a check. */
@NullMarked
package dev.plumb.protect.validate;

import org.jspecify.annotations.NullMarked;
