/** Finds what a playbook once made and no longer declares. */
@NullMarked
package dev.plumb.prune.leftover;

import org.jspecify.annotations.NullMarked;
