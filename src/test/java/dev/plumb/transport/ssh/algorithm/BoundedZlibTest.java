package dev.plumb.transport.ssh.algorithm;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.transport.compression.Compression;
import org.junit.jupiter.api.Test;

class BoundedZlibTest {

  @Test
  void refusesAPacketThatGrowsTooMuch() {
    Buffer.PlainBuffer packet = new Buffer.PlainBuffer(new byte[1 << 20]);
    Compression host = new BoundedZlib().create();
    host.init(Compression.Mode.DEFLATE);
    host.compress(packet);
    Compression client = new BoundedZlib().create();
    client.init(Compression.Mode.INFLATE);

    assertThatThrownBy(() -> client.uncompress(packet, new Buffer.PlainBuffer()))
        .hasMessageContaining("too large");
  }
}
