/** Past runs, recorded below the working directory. */
@NullMarked
package dev.plumb.history;

import org.jspecify.annotations.NullMarked;
