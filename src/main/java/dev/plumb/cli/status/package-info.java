/** The state of the cluster, as JSON and as text. */
@NullMarked
package dev.plumb.cli.status;

import org.jspecify.annotations.NullMarked;
