/** Reads command lines; not published. */
@NullMarked
package dev.plumb.shell;

import org.jspecify.annotations.NullMarked;
