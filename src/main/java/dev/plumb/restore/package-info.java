/** Things that undo and prune restore, and the module that does it. Not published. */
@NullMarked
package dev.plumb.restore;

import org.jspecify.annotations.NullMarked;
