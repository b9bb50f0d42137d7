/** Archives unpacked on hosts. Read {@link dev.plumb.builtin.archive.UnarchiveModule} first. */
@NullMarked
package dev.plumb.builtin.archive;

import org.jspecify.annotations.NullMarked;
