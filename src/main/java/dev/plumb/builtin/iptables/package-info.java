/**
 * Modules {@code iptables} and {@code iptables_chain}, which manage packet filters. Read {@link
 * dev.plumb.builtin.iptables.IptablesModule} first.
 */
@NullMarked
package dev.plumb.builtin.iptables;

import org.jspecify.annotations.NullMarked;
