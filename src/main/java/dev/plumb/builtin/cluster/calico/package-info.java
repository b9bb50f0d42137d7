/**
 * Calico, the containers' network: modules {@code calico_node} and {@code calico_ip_pool}. Both
 * speak to it through calicoctl, as a person does.
 */
@NullMarked
package dev.plumb.builtin.cluster.calico;

import org.jspecify.annotations.NullMarked;
