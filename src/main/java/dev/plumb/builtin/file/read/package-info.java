/** Reading files of a host: modules {@code find}, {@code slurp}, and {@code tempfile}. */
@NullMarked
package dev.plumb.builtin.file.read;

import org.jspecify.annotations.NullMarked;
