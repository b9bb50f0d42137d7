/**
 * What happened in a run, as sealed records: the only way in which the engine speaks. {@code
 * report} turns them into text.
 */
@NullMarked
package dev.plumb.engine.event;

import org.jspecify.annotations.NullMarked;
