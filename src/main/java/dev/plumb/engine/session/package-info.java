/**
 * The session with one host: probes, steps, and the cache of probes. Read {@link
 * dev.plumb.engine.session.HostSession} first.
 */
@NullMarked
package dev.plumb.engine.session;

import org.jspecify.annotations.NullMarked;
