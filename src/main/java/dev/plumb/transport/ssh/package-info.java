/**
 * Hosts over SSH. The only place that imports sshj; none of its types leaves it.
 *
 * <p>Read {@link dev.plumb.transport.ssh.SshHosts} first, then {@code SshConnection}, which
 * connects, and {@code Login}, which tries the keys of {@code Identities} and the password. {@code
 * EarlyLogin} saves round trips to far hosts. May import {@code transport} and below.
 */
@NullMarked
package dev.plumb.transport.ssh;

import org.jspecify.annotations.NullMarked;
