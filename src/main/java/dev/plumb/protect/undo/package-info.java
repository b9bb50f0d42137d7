/** What a run saves on its hosts, and what an undo takes back and repeats. */
@NullMarked
package dev.plumb.protect.undo;

import org.jspecify.annotations.NullMarked;
