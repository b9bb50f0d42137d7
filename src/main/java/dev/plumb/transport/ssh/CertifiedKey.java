package dev.plumb.transport.ssh;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import net.schmizz.sshj.common.Buffer;

/** A key with a certificate that an authority signed. */
final class CertifiedKey implements Identity {

  private final Path file;
  private final byte[] certificate;
  private final Identity key;

  CertifiedKey(Path file, Identity key) throws IOException {
    this.file = file;
    this.certificate = KeyFile.readPublicKey(file);
    this.key = key;
  }

  /**
   * Returns whether the certificate is one of the key: after its type and a nonce it continues like
   * the public key after the type. That of a key that is still locked may be unknown.
   */
  boolean matches() throws IOException {
    Buffer.PlainBuffer certified = new Buffer.PlainBuffer(certificate);
    certified.readString();
    certified.readBytes();
    try {
      Buffer.PlainBuffer plain = new Buffer.PlainBuffer(key.publicKey());
      plain.readString();
      byte[] parts = plain.getCompactData();
      byte[] begin = certified.getCompactData();
      return Arrays.equals(parts, Arrays.copyOf(begin, Math.min(begin.length, parts.length)));
    } catch (KeyFile.LockedException _) {
      return true;
    }
  }

  /**
   * Returns whether a public key is a certificate whose time is over. See PROTOCOL.certkeys of
   * OpenSSH.
   *
   * @param now in seconds since 1970
   */
  static boolean hasExpired(byte[] publicKey, long now) throws IOException {
    Buffer.PlainBuffer fields = new Buffer.PlainBuffer(publicKey);
    String type = fields.readString();
    if (!type.matches("(sk-)?(ssh-rsa|ssh-ed25519|ecdsa-.*)-cert-v01@openssh\\.com")) {
      return false;
    }
    // The nonce, the parts of the key, and the application of a hardware key.
    int strings = 1 + (type.contains("ed25519") ? 1 : 2) + (type.startsWith("sk-") ? 1 : 0);
    for (int i = 0; i < strings; i++) {
      fields.readBytes();
    }
    fields.readUInt64AsBigInteger(); // serial
    fields.readUInt32(); // type
    fields.readBytes(); // key ID
    fields.readBytes(); // principals
    fields.readUInt64AsBigInteger(); // valid after
    return Long.compareUnsigned(fields.readUInt64AsBigInteger().longValue(), now) <= 0;
  }

  @Override
  public String description() {
    return "certificate " + file;
  }

  @Override
  public byte[] publicKey() {
    return certificate;
  }

  @Override
  public boolean signsAlone() throws IOException {
    return key.signsAlone();
  }

  @Override
  public byte[] sign(String algorithm, byte[] data) throws IOException {
    return key.sign(algorithm, data);
  }
}
