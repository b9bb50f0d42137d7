/**
 * Images: module {@code docker_image}. Read {@link dev.plumb.builtin.docker.image.ImagePlanner}
 * first.
 */
@NullMarked
package dev.plumb.builtin.docker.image;

import org.jspecify.annotations.NullMarked;
