/**
 * Saved plans: {@code plumb plan} and {@code plumb apply --plan}. Read {@link
 * dev.plumb.savedplan.PlannedRun} first.
 */
@NullMarked
package dev.plumb.savedplan;

import org.jspecify.annotations.NullMarked;
