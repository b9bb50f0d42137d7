/** Runs plays. Read {@link dev.plumb.engine.Engine} first. */
@NullMarked
package dev.plumb.engine;

import org.jspecify.annotations.NullMarked;
