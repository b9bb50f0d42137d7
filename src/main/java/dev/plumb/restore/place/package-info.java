/** The places that belong to a project alone, and what a host has in them. */
@NullMarked
package dev.plumb.restore.place;

import org.jspecify.annotations.NullMarked;
