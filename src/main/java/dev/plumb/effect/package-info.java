/** What a change does to a host that a reviewer must know first. Not published. */
@NullMarked
package dev.plumb.effect;

import org.jspecify.annotations.NullMarked;
