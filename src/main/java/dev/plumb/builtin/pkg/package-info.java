/**
 * Packages of Debian and its kin: module {@code apt}. Read {@link dev.plumb.builtin.pkg.AptModule}
 * first.
 */
@NullMarked
package dev.plumb.builtin.pkg;

import org.jspecify.annotations.NullMarked;
