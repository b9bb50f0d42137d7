package dev.plumb.transport.ssh.algorithm;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.transport.compression.Compression;
import net.schmizz.sshj.transport.compression.DelayedZlibCompression;
import org.junit.jupiter.api.Test;

/**
 * The packet of a hostile host may grow a thousand times, and plumb relies on the limit of sshj.
 */
class CompressionLimitTest {

  @Test
  void refusesAPacketThatGrowsTooMuch() {
    Buffer.PlainBuffer packet = new Buffer.PlainBuffer(new byte[1 << 20]);
    Compression host = new DelayedZlibCompression();
    host.init(Compression.Mode.DEFLATE);
    host.compress(packet);
    Compression client = new DelayedZlibCompression();
    client.init(Compression.Mode.INFLATE);

    assertThatThrownBy(() -> client.uncompress(packet, new Buffer.PlainBuffer()))
        .hasMessageContaining("inflates to more than");
  }
}
