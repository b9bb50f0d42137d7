/**
 * Packages of Python: module {@code pip}. Read {@link dev.plumb.builtin.pkg.pip.PipModule} first.
 */
@NullMarked
package dev.plumb.builtin.pkg.pip;

import org.jspecify.annotations.NullMarked;
