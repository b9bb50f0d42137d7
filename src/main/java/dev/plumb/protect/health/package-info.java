/** The health playbook, before and after the changes. */
@NullMarked
package dev.plumb.protect.health;

import org.jspecify.annotations.NullMarked;
