/** What was last applied on each host, so that a check distinguishes drift from pending changes. */
@NullMarked
package dev.plumb.engine.drift;

import org.jspecify.annotations.NullMarked;
