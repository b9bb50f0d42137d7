/** Compares the services of a host before and after an apply. */
@NullMarked
package dev.plumb.protect.outage;

import org.jspecify.annotations.NullMarked;
