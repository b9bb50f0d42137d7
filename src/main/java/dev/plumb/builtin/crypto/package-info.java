/** Keys, certificates and password files, made by the host's own programs. */
@NullMarked
package dev.plumb.builtin.crypto;

import org.jspecify.annotations.NullMarked;
