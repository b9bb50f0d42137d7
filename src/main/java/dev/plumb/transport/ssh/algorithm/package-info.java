/**
 * The algorithms of SSH that plumb offers, and those that sshj lacks or has slowly. Start with
 * {@link dev.plumb.transport.ssh.algorithm.Algorithms}.
 */
@NullMarked
package dev.plumb.transport.ssh.algorithm;

import org.jspecify.annotations.NullMarked;
