/**
 * What a playbook runs in its own words: modules {@code command} and {@code shell}. Read {@link
 * dev.plumb.builtin.command.CommandModule} first.
 */
@NullMarked
package dev.plumb.builtin.command;

import org.jspecify.annotations.NullMarked;
