package net.schmizz.sshj.transport;

import net.schmizz.sshj.common.SSHException;

/**
 * Opens sshj's decoder of packets to {@code dev.plumb.transport.ssh.internal.SmallClient}, which
 * reads connections itself. In this package because sshj does not publish the decoder.
 */
public final class PacketDecoder {

  private PacketDecoder() {}

  /**
   * Decodes received bytes and handles their packet once it is complete.
   *
   * @param count not more than the last call returned; 1 for the first call
   * @return the number of bytes to read next
   */
  public static int decode(Transport transport, byte[] bytes, int count) throws SSHException {
    return ((TransportImpl) transport).getDecoder().received(bytes, count);
  }
}
