package dev.plumb.transport.ssh.algorithm;

import dev.plumb.openssl.AesGcm;
import dev.plumb.openssl.OpenSsl;
import java.nio.ByteBuffer;
import java.util.Objects;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.cipher.Cipher;
import org.jspecify.annotations.Nullable;

/** The cipher aes128-gcm@openssh.com by OpenSSL (RFC 5647). */
final class AesGcmCipher implements Cipher {

  static final String NAME = "aes128-gcm@openssh.com";

  private static final int LENGTH_SIZE = 4;

  /** Where the counter of packets is in the nonce. */
  private static final int COUNTER = 4;

  private @Nullable AesGcm cipher;
  private ByteBuffer nonce = ByteBuffer.allocate(AesGcm.NONCE_SIZE);

  /** Returns whether the system has OpenSSL. */
  static boolean isAvailable() {
    return OpenSsl.aesGcm(new byte[AesGcm.KEY_SIZE], true).isPresent();
  }

  @Override
  public int getBlockSize() {
    return AesGcm.KEY_SIZE;
  }

  @Override
  public int getIVSize() {
    return AesGcm.NONCE_SIZE;
  }

  @Override
  public int getAuthenticationTagSize() {
    return AesGcm.TAG_SIZE;
  }

  @Override
  public void init(Mode mode, byte[] key, byte[] start) {
    cipher = OpenSsl.aesGcm(key, mode == Mode.Encrypt).orElseThrow();
    nonce = ByteBuffer.wrap(start.clone(), 0, AesGcm.NONCE_SIZE);
  }

  /** The nonce counts packets itself. */
  @Override
  public void setSequenceNumber(long number) {}

  /** The length is not encrypted, and authenticated with the content behind it. */
  @Override
  public void updateAAD(byte[] data) {}

  @Override
  public void updateAAD(byte[] data, int offset, int length) {}

  @Override
  public void updateWithAAD(byte[] data, int offset, int aadLength, int length) {
    update(data, offset + aadLength, length);
  }

  /** The packet's length is before the offset, and its tag follows the data. */
  @Override
  public void update(byte[] data, int offset, int length) {
    if (!Objects.requireNonNull(cipher)
        .crypt(nonce.array(), data, offset - LENGTH_SIZE, LENGTH_SIZE, length)) {
      throw new SSHRuntimeException("MAC verification failed");
    }
    nonce.putLong(COUNTER, nonce.getLong(COUNTER) + 1);
  }

  /** Creates the cipher when a host chooses it. */
  static final class AesGcmFactory implements Factory.Named<Cipher> {

    @Override
    public String getName() {
      return NAME;
    }

    @Override
    public Cipher create() {
      return new AesGcmCipher();
    }
  }
}
