/** A package of sshj, for access to what it does not publish. */
@NullMarked
package net.schmizz.sshj.connection.channel;

import org.jspecify.annotations.NullMarked;
