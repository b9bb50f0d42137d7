/**
 * Interfaces through which the engine asks a built-in module, so that it needs none of its
 * arguments or keys.
 */
@NullMarked
package dev.plumb.module.internal;

import org.jspecify.annotations.NullMarked;
