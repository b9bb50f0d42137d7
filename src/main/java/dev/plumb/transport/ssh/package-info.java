/**
 * Hosts over SSH. The only place that imports sshj; none of its types leaves it.
 *
 * <p>Read {@link dev.plumb.transport.ssh.SshHosts} first, then {@code SshConnection}, which
 * connects, and {@code Login}, which tries the keys of {@code Identities} and the password. The
 * package {@code internal} has all that depends on sshj's internals.
 */
@NullMarked
package dev.plumb.transport.ssh;

import org.jspecify.annotations.NullMarked;
