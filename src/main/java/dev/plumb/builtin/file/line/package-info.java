/** Parts of text files: lines, blocks, options, and files made of fragments. */
@NullMarked
package dev.plumb.builtin.file.line;

import org.jspecify.annotations.NullMarked;
