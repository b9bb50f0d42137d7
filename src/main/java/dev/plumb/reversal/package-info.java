/** Things that undo and prune restore, and the module that does it. Not published. */
@NullMarked
package dev.plumb.reversal;

import org.jspecify.annotations.NullMarked;
