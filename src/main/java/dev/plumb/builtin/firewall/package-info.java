/** Firewalls with their own tools: ufw and firewalld. */
@NullMarked
package dev.plumb.builtin.firewall;

import org.jspecify.annotations.NullMarked;
