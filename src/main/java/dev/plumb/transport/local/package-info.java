/** The machine that plumb runs on, as a host: {@code connection: local}. */
@NullMarked
package dev.plumb.transport.local;

import org.jspecify.annotations.NullMarked;
