/** Brings containers back as docker had them before a run. */
@NullMarked
package dev.plumb.builtin.docker.undo;

import org.jspecify.annotations.NullMarked;
