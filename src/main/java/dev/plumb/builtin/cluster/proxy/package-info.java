/**
 * The HTTP proxy in front of the cluster: module {@code http_proxy}. Read {@link
 * dev.plumb.builtin.cluster.proxy.HttpProxyModule} first.
 */
@NullMarked
package dev.plumb.builtin.cluster.proxy;

import org.jspecify.annotations.NullMarked;
