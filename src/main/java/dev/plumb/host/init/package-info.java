/** Hosts without systemd, for all modules: OpenRC and the init scripts of System V. */
@NullMarked
package dev.plumb.host.init;

import org.jspecify.annotations.NullMarked;
