/** Merges the events and results of units into those of one run. */
@NullMarked
package dev.plumb.fleet.result;

import org.jspecify.annotations.NullMarked;
