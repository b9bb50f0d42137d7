/**
 * Python's values and operations, as far as templates reach them. {@link
 * dev.plumb.function.python.Py} lists the types. Nothing here uses reflection, so a template cannot
 * reach into Java.
 */
@NullMarked
package dev.plumb.function.python;

import org.jspecify.annotations.NullMarked;
