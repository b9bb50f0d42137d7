/**
 * Packages of Debian and its kin: module {@code apt}. Read {@link dev.plumb.builtin.pkg.AptModule}
 * first. May import {@code module} and below, no other module.
 */
@NullMarked
package dev.plumb.builtin.pkg;

import org.jspecify.annotations.NullMarked;
