/**
 * Requests that a host sends with curl or wget. Read {@link dev.plumb.host.net.HostDownload} first.
 */
@NullMarked
package dev.plumb.host.net;

import org.jspecify.annotations.NullMarked;
