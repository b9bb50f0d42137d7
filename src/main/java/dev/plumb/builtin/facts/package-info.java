/**
 * Facts of a host: module {@code setup}. Read {@link dev.plumb.builtin.facts.SetupModule} first.
 */
@NullMarked
package dev.plumb.builtin.facts;

import org.jspecify.annotations.NullMarked;
