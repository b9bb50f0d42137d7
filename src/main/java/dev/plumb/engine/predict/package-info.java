/**
 * Predicts what a check cannot see on the host: the files and resources that earlier tasks would
 * change. Read {@link dev.plumb.engine.predict.PendingChanges} first.
 */
@NullMarked
package dev.plumb.engine.predict;

import org.jspecify.annotations.NullMarked;
