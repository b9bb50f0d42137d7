/** Files that a host downloads: module {@code get_url}. */
@NullMarked
package dev.plumb.builtin.file.download;

import org.jspecify.annotations.NullMarked;
