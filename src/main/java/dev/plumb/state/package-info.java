/**
 * Inspecting a host: a {@link dev.plumb.state.Probe} is questions and the pure reader of their
 * answers, a {@link dev.plumb.state.Reading} is what came of it.
 */
@NullMarked
package dev.plumb.state;

import org.jspecify.annotations.NullMarked;
