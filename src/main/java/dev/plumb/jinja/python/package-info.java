/**
 * Python's values and operations, as far as templates reach them. {@link dev.plumb.jinja.python.Py}
 * lists the types. Nothing here uses reflection, so a template cannot reach into Java.
 */
@NullMarked
package dev.plumb.jinja.python;

import org.jspecify.annotations.NullMarked;
