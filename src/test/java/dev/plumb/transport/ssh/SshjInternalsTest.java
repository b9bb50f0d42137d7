package dev.plumb.transport.ssh;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import net.schmizz.sshj.SSHClient;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.DisconnectReason;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.connection.channel.WindowedOutput;
import net.schmizz.sshj.connection.channel.direct.Session;
import net.schmizz.sshj.transport.PacketDecoder;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.verification.PromiscuousVerifier;
import org.apache.sshd.core.CoreModuleProperties;
import org.apache.sshd.server.command.AbstractCommandSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * The classes in sshj's packages, without the rest of plumb. After an update of sshj, a failure
 * here names the class to adapt.
 */
@Tag("process")
@Timeout(value = 100, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
class SshjInternalsTest {

  private static final int WINDOW = 64 * 1024;

  @Test
  void decodesAPacketInThePiecesThatTheDecoderRequests() throws Exception {
    byte[] payload =
        new Buffer.PlainBuffer()
            .putByte(Message.DISCONNECT.toByte())
            .putUInt32(DisconnectReason.BY_APPLICATION.toInt())
            .putString("good night")
            .putString("")
            .getCompactData();
    byte padding = 4;
    byte[] packet =
        new Buffer.PlainBuffer()
            .putUInt32(1L + payload.length + padding)
            .putByte(padding)
            .putRawBytes(payload)
            .putRawBytes(new byte[padding])
            .getCompactData();

    try (SSHClient client = new SSHClient()) {
      assertThatThrownBy(
              () -> feed(client.getTransport(), packet), "Adapt PacketDecoder to this sshj")
          .hasMessage("good night");
    }
  }

  private static void feed(Transport transport, byte[] packet) throws IOException {
    for (int at = 0, count = 1; at < packet.length; ) {
      assertThat(count)
          .as("the bytes that PacketDecoder requests")
          .isBetween(1, packet.length - at);
      byte[] piece = Arrays.copyOfRange(packet, at, at + count);
      at += count;
      count = PacketDecoder.decode(transport, piece, count);
    }
  }

  @Test
  void writesMoreThanAWindow() throws Exception {
    try (LoopbackSshServer server =
            new LoopbackSshServer(it -> CoreModuleProperties.WINDOW_SIZE.set(it, (long) WINDOW));
        SSHClient client = connect(server)) {
      Session.Command command = client.startSession().exec("wc -c");

      try (OutputStream output = new WindowedOutput(command)) {
        output.write(new byte[3 * WINDOW]);
      }

      assertThat(new String(command.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .as("Adapt WindowedOutput to this sshj")
          .isEqualToIgnoringWhitespace(String.valueOf(3 * WINDOW));
    }
  }

  @Test
  void stopsWaitingForAWindowWhenTheChannelEnds() throws Exception {
    CompletableFuture<Boolean> isFull = new CompletableFuture<>();
    AbstractCommandSupport readsNothing =
        new AbstractCommandSupport("", null) {
          @Override
          public void run() {
            var _ = isFull.thenRun(() -> onExit(0));
          }
        };
    try (LoopbackSshServer server =
            new LoopbackSshServer(it -> {
              CoreModuleProperties.WINDOW_SIZE.set(it, (long) WINDOW);
              it.setCommandFactory((_, _) -> readsNothing);
            });
        SSHClient client = connect(server)) {
      Session.Command command = client.startSession().exec("any");
      OutputStream output = new WindowedOutput(command);
      output.write(new byte[WINDOW]);
      FutureTask<Boolean> write =
          new FutureTask<>(() -> {
            output.write(0);
            return true;
          });
      Thread writer = Thread.ofPlatform().daemon().start(write);
      while (writer.getState() == Thread.State.RUNNABLE) {
        Thread.sleep(10);
      }

      isFull.complete(true);

      assertThatThrownBy(() -> write.get(30, TimeUnit.SECONDS), "Adapt WindowedOutput to this sshj")
          .hasRootCauseMessage("the host accepts no more input");
    }
  }

  private static SSHClient connect(LoopbackSshServer server) throws IOException {
    SSHClient client = new SSHClient();
    client.addHostKeyVerifier(new PromiscuousVerifier());
    client.connect("127.0.0.1", server.port());
    client.authPassword("me", "any");
    return client;
  }
}
