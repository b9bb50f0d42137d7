/** Checkouts of Git repositories. Read {@link dev.plumb.builtin.git.GitModule} first. */
@NullMarked
package dev.plumb.builtin.git;

import org.jspecify.annotations.NullMarked;
