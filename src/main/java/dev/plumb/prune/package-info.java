/** Leftovers and additions: their search, their removal, and renames. */
@NullMarked
package dev.plumb.prune;

import org.jspecify.annotations.NullMarked;
