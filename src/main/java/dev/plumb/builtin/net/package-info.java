/** What a host sees of the network: modules {@code wait_for} and {@code uri}. */
@NullMarked
package dev.plumb.builtin.net;

import org.jspecify.annotations.NullMarked;
