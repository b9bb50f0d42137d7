/** Volumes of docker. */
@NullMarked
package dev.plumb.builtin.docker.volume;

import org.jspecify.annotations.NullMarked;
