/**
 * One request to one shell script, and one stream of bytes back to many endings: pure both ways.
 *
 * <p>Read {@link dev.plumb.transport.shell.ShellLoop} first (what runs on the host), then {@link
 * dev.plumb.transport.shell.Script} (the way there) and {@link
 * dev.plumb.transport.shell.ReplyParser} (the way back). All quoting is here.
 */
@NullMarked
package dev.plumb.transport.shell;

import org.jspecify.annotations.NullMarked;
