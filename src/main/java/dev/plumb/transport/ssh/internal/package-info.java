/**
 * Everything that depends on how sshj works inside: its reader thread, the order of its writes, its
 * locks. Review this package, and the two classes below {@code net.schmizz} that only it uses, when
 * sshj is updated. Read {@link dev.plumb.transport.ssh.internal.SmallClient} first.
 */
@NullMarked
package dev.plumb.transport.ssh.internal;

import org.jspecify.annotations.NullMarked;
