/**
 * Packages of Python: module {@code pip}. Read {@link dev.plumb.module.pkg.pip.PipModule} first.
 * May import {@code module.pkg} and below.
 */
@NullMarked
package dev.plumb.module.pkg.pip;

import org.jspecify.annotations.NullMarked;
