/**
 * The plan from the current state to the specified state.
 *
 * <p>Read {@link dev.plumb.change.Plan} first.
 */
@NullMarked
package dev.plumb.change;

import org.jspecify.annotations.NullMarked;
