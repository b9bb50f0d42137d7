/**
 * Measures the round trips of a session and charges each command to its task. Read {@link
 * dev.plumb.engine.trace.MeteredHost} first.
 */
@NullMarked
package dev.plumb.engine.trace;

import org.jspecify.annotations.NullMarked;
