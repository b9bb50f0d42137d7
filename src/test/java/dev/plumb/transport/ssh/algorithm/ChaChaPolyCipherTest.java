package dev.plumb.transport.ssh.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hierynomus.sshj.transport.cipher.ChachaPolyCiphers;
import java.security.Security;
import java.util.Arrays;
import java.util.Random;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.cipher.Cipher;
import org.bouncycastle.jce.provider.BouncyCastleProvider;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ChaChaPolyCipherTest {

  private static final int LENGTH_SIZE = 4;
  private static final int TAG_SIZE = 16;

  private final Random random = new Random(1);
  private final byte[] key = new byte[64];

  @BeforeEach
  void setUp() {
    // sshj's cipher needs it, but does not register it once plumb has connected in this JVM.
    Security.addProvider(new BouncyCastleProvider());
    random.nextBytes(key);
  }

  private Cipher ours(Cipher.Mode mode) {
    return init(new ChaChaPolyCipher(), mode);
  }

  private Cipher sshj(Cipher.Mode mode) {
    return init(ChachaPolyCiphers.CHACHA_POLY_OPENSSH().create(), mode);
  }

  private Cipher init(Cipher cipher, Cipher.Mode mode) {
    cipher.init(mode, key, new byte[0]);
    return cipher;
  }

  /** Sends packets of more bytes than the cipher encrypts in Java. */
  private void transfer(Cipher sender, Cipher receiver, boolean changeLast) {
    int packets = 400;
    for (int number = 0; number < packets; number++) {
      int length = 8 * (1 + random.nextInt(4000)) + (number % 2 == 0 ? 16_000 : 0);
      byte[] packet = new byte[LENGTH_SIZE + length + TAG_SIZE];
      random.nextBytes(packet);
      byte[] sent = packet.clone();

      sender.setSequenceNumber(number);
      sender.updateWithAAD(packet, 0, LENGTH_SIZE, length);
      if (changeLast && number == packets - 1) {
        packet[100]++;
      }
      receiver.setSequenceNumber(number);
      receiver.updateAAD(packet, 0, LENGTH_SIZE);
      receiver.update(packet, LENGTH_SIZE, length);

      assertThat(Arrays.copyOf(packet, LENGTH_SIZE + length))
          .isEqualTo(Arrays.copyOf(sent, LENGTH_SIZE + length));
    }
  }

  @Test
  void agreesWithTheLibraryBeforeAndAfterItSwitches() {
    transfer(ours(Cipher.Mode.Encrypt), sshj(Cipher.Mode.Decrypt), false);
    transfer(sshj(Cipher.Mode.Encrypt), ours(Cipher.Mode.Decrypt), false);
  }

  @Test
  void refusesAChangedPacket() {
    Cipher sender = sshj(Cipher.Mode.Encrypt);
    Cipher receiver = ours(Cipher.Mode.Decrypt);

    assertThatThrownBy(() -> transfer(sender, receiver, true))
        .isInstanceOf(SSHRuntimeException.class);
  }
}
