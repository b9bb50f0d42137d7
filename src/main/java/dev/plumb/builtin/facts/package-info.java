/**
 * Facts of a host: module {@code setup}. Read {@link dev.plumb.builtin.facts.SetupModule} first.
 * May import {@code module} and below, no other module.
 */
@NullMarked
package dev.plumb.builtin.facts;

import org.jspecify.annotations.NullMarked;
