/** {@code plumb adopt}: the state of a host as edits of the project. See docs/adopt.md. */
@NullMarked
package dev.plumb.tool.adopt;

import org.jspecify.annotations.NullMarked;
