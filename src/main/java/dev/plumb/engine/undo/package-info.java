/** What a run saves on its hosts, so that it can be undone. */
@NullMarked
package dev.plumb.engine.undo;

import org.jspecify.annotations.NullMarked;
