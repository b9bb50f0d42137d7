/** What limits the calls of a run: twins, a repair, a saved plan, a journal. */
@NullMarked
package dev.plumb.protect.limit;

import org.jspecify.annotations.NullMarked;
