/** {@code plumb adopt}: the state of a host as edits of the project. See docs/guide/adopt.md. */
@NullMarked
package dev.plumb.tool.adopt;

import org.jspecify.annotations.NullMarked;
