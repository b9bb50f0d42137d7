/** Finds what a playbook once made and no longer declares. */
@NullMarked
package dev.plumb.engine.leftover;

import org.jspecify.annotations.NullMarked;
