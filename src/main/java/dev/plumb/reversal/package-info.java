/** Prune, undo and the review of records: runs that use the engine to take changes back. */
@NullMarked
package dev.plumb.reversal;

import org.jspecify.annotations.NullMarked;
