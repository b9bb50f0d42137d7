/**
 * What the caller of a run may plug into it: a saved plan, the journal of a fleet, a list of files.
 */
@NullMarked
package dev.plumb.engine.hook;

import org.jspecify.annotations.NullMarked;
