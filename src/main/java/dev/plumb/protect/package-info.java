/** The judge of a batch, and the runs that take changes back. */
@NullMarked
package dev.plumb.protect;

import org.jspecify.annotations.NullMarked;
