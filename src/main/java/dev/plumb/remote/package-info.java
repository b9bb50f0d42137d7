/**
 * Requests to a host, and how they may end: all data, no I/O.
 *
 * <p>Read {@link dev.plumb.remote.RemoteHost} first, then {@link dev.plumb.remote.Command} and
 * {@link dev.plumb.remote.Exec}.
 */
@NullMarked
package dev.plumb.remote;

import org.jspecify.annotations.NullMarked;
