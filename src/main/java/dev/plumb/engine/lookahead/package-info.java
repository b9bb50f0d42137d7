/**
 * Saves round trips: adds the probes and changes of upcoming tasks to the request of the current
 * one. Read {@link dev.plumb.engine.lookahead.Lookahead} first.
 */
@NullMarked
package dev.plumb.engine.lookahead;

import org.jspecify.annotations.NullMarked;
