/** How Ansible content behaves differently from the rest of a project. */
@NullMarked
package dev.plumb.dialect;

import org.jspecify.annotations.NullMarked;
