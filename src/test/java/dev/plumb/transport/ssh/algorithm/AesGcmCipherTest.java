package dev.plumb.transport.ssh.algorithm;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hierynomus.sshj.transport.cipher.GcmCiphers;
import java.util.Arrays;
import java.util.Random;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.cipher.Cipher;
import org.junit.jupiter.api.Test;

class AesGcmCipherTest {

  private static final int LENGTH_SIZE = 4;
  private static final int TAG_SIZE = 16;

  private final Random random = new Random(1);
  private final byte[] key = new byte[16];

  private Cipher init(Cipher cipher, Cipher.Mode mode) {
    // As derived by sshj: longer than needed.
    byte[] nonce = new byte[32];
    Arrays.fill(nonce, (byte) 0xff);
    cipher.init(mode, key, cipher instanceof AesGcmCipher ? nonce : Arrays.copyOf(nonce, 12));
    return cipher;
  }

  private void transfer(Cipher sender, Cipher receiver, boolean change) {
    for (int number = 0; number < 50; number++) {
      int length = 16 * (1 + random.nextInt(2000));
      byte[] packet = new byte[LENGTH_SIZE + length + TAG_SIZE];
      random.nextBytes(packet);
      byte[] sent = packet.clone();

      sender.setSequenceNumber(number);
      sender.updateWithAAD(packet, 0, LENGTH_SIZE, length);
      if (change) {
        packet[2]++;
      }
      receiver.setSequenceNumber(number);
      receiver.updateAAD(packet, 0, LENGTH_SIZE);
      receiver.update(packet, LENGTH_SIZE, length);

      assertThat(Arrays.copyOf(packet, LENGTH_SIZE + length))
          .isEqualTo(Arrays.copyOf(sent, LENGTH_SIZE + length));
    }
  }

  @Test
  void agreesWithTheLibrary() {
    Cipher.Mode encrypt = Cipher.Mode.Encrypt;
    Cipher.Mode decrypt = Cipher.Mode.Decrypt;

    transfer(init(new AesGcmCipher(), encrypt), init(sshj(), decrypt), false);
    transfer(init(sshj(), encrypt), init(new AesGcmCipher(), decrypt), false);
  }

  @Test
  void refusesAPacketWithAnotherLength() {
    Cipher sender = init(sshj(), Cipher.Mode.Encrypt);
    Cipher receiver = init(new AesGcmCipher(), Cipher.Mode.Decrypt);

    assertThatThrownBy(() -> transfer(sender, receiver, true))
        .isInstanceOf(SSHRuntimeException.class)
        .hasMessage("MAC verification failed");
  }

  private static Cipher sshj() {
    return GcmCiphers.AES128GCM().create();
  }
}
