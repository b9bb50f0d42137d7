package dev.plumb.transport.ssh.algorithm;

import dev.plumb.openssl.ChaChaPoly;
import dev.plumb.openssl.OpenSsl;
import java.security.MessageDigest;
import java.util.Arrays;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.SSHRuntimeException;
import net.schmizz.sshj.transport.cipher.Cipher;

/**
 * The cipher chacha20-poly1305@openssh.com: in Java for most connections, by OpenSSL where much is
 * transferred. sshj's own needs BouncyCastle, whose start takes a third of a second.
 */
final class ChaChaPolyCipher implements Cipher {

  /** Linking OpenSSL's functions takes as long as encrypting this many bytes in Java. */
  private static final long IN_JAVA = 8L << 20;

  private static final int LENGTH_SIZE = 4;

  private byte[] key = new byte[2 * ChaChaPoly.KEY_SIZE];
  private ChaChaPoly cipher = new JdkChaChaPoly(key);
  private boolean encrypts;
  private long bytes;
  private boolean switched;
  private long sequence;
  private byte[] encryptedLength = {};

  /** sshj derives a key of this size. */
  @Override
  public int getBlockSize() {
    return key.length;
  }

  @Override
  public int getIVSize() {
    return 0;
  }

  @Override
  public int getAuthenticationTagSize() {
    return ChaChaPoly.TAG_SIZE;
  }

  @Override
  public void init(Mode mode, byte[] newKey, byte[] iv) {
    encrypts = mode == Mode.Encrypt;
    key = newKey.clone();
    cipher = new JdkChaChaPoly(key);
  }

  @Override
  public void setSequenceNumber(long number) {
    sequence = number;
    if (!switched && bytes > IN_JAVA) {
      switched = true;
      cipher = OpenSsl.chaChaPoly(key).orElse(cipher);
    }
  }

  @Override
  public void updateAAD(byte[] data) {
    updateAAD(data, 0, data.length);
  }

  @Override
  public void updateAAD(byte[] data, int offset, int length) {
    if (!encrypts) {
      encryptedLength = Arrays.copyOfRange(data, offset, offset + LENGTH_SIZE);
    }
    cipher.cryptLength(sequence, data, offset);
  }

  @Override
  public void updateWithAAD(byte[] data, int offset, int aadLength, int length) {
    updateAAD(data, offset, aadLength);
    update(data, offset + aadLength, length);
  }

  /** The packet's length is before the offset, and its tag follows the data. */
  @Override
  public void update(byte[] data, int offset, int length) {
    bytes += length;
    int start = offset - LENGTH_SIZE;
    int end = offset + length;
    if (encrypts) {
      cipher.crypt(sequence, data, offset, length);
      byte[] tag = cipher.tag(sequence, data, start, LENGTH_SIZE + length);
      System.arraycopy(tag, 0, data, end, tag.length);
      return;
    }
    byte[] plainLength = Arrays.copyOfRange(data, start, offset);
    System.arraycopy(encryptedLength, 0, data, start, LENGTH_SIZE);
    byte[] tag = cipher.tag(sequence, data, start, LENGTH_SIZE + length);
    System.arraycopy(plainLength, 0, data, start, LENGTH_SIZE);
    if (!MessageDigest.isEqual(tag, Arrays.copyOfRange(data, end, end + tag.length))) {
      throw new SSHRuntimeException("MAC verification failed");
    }
    cipher.crypt(sequence, data, offset, length);
  }

  /** Creates the cipher when a host chooses it. */
  static final class ChaChaPolyFactory implements Factory.Named<Cipher> {

    @Override
    public String getName() {
      return "chacha20-poly1305@openssh.com";
    }

    @Override
    public Cipher create() {
      return new ChaChaPolyCipher();
    }
  }
}
