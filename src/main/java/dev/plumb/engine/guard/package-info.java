/** The protections that a call passes on its way to a host. */
@NullMarked
package dev.plumb.engine.guard;

import org.jspecify.annotations.NullMarked;
