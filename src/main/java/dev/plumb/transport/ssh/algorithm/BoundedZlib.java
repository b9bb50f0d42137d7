package dev.plumb.transport.ssh.algorithm;

import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.transport.compression.Compression;
import net.schmizz.sshj.transport.compression.DelayedZlibCompression;

/** zlib@openssh.com with a limit: the packet of a hostile host may grow a thousand times. */
final class BoundedZlib extends DelayedZlibCompression.Factory {

  /** As in OpenSSH. */
  private static final int MAX_PACKET = 256 * 1024;

  @Override
  public Compression create() {
    return new DelayedZlibCompression() {
      // sshj declares these types.
      @SuppressWarnings("rawtypes")
      @Override
      public void uncompress(Buffer from, Buffer to) throws TransportException {
        BoundedBuffer packet = new BoundedBuffer();
        super.uncompress(from, packet);
        to.putRawBytes(packet.array(), 0, packet.wpos());
      }
    };
  }

  private static final class BoundedBuffer extends Buffer<BoundedBuffer> {
    @Override
    public void ensureCapacity(int more) {
      if (wpos() + more > MAX_PACKET) {
        throw new SSHRuntimeException("the host sent a packet that is too large");
      }
      super.ensureCapacity(more);
    }
  }
}
