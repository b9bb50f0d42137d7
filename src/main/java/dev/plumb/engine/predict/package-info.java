/** What earlier tasks of a check would change, and which later tasks that affects. */
@NullMarked
package dev.plumb.engine.predict;

import org.jspecify.annotations.NullMarked;
