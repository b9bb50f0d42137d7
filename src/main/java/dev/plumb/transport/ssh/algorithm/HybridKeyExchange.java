package dev.plumb.transport.ssh.algorithm;

import com.hierynomus.sshj.userauth.certificate.Certificate;
import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.spec.X509EncodedKeySpec;
import java.util.Arrays;
import java.util.function.Supplier;
import javax.crypto.KEM;
import javax.crypto.KeyAgreement;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Factory;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.signature.Signature;
import net.schmizz.sshj.transport.Transport;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.transport.digest.Digest;
import net.schmizz.sshj.transport.digest.SHA256;
import net.schmizz.sshj.transport.digest.SHA512;
import net.schmizz.sshj.transport.kex.KeyExchange;
import net.schmizz.sshj.transport.kex.KeyExchangeBase;
import org.jspecify.annotations.Nullable;

/**
 * A key exchange that resists quantum computers: X25519 together with a key encapsulation. Some
 * servers accept no other one.
 */
final class HybridKeyExchange extends KeyExchangeBase {

  private static final int X25519_SIZE = 32;

  /** A new key pair, by whose public key the host encapsulates a secret. */
  interface KeyEncapsulation {

    byte[] publicKey();

    /** Returns the secret that a host encapsulated. */
    byte[] secret(byte[] encapsulated) throws GeneralSecurityException;
  }

  /** The JDK's ML-KEM-768. */
  private record MlKem(KeyPair pair) implements KeyEncapsulation {

    @Override
    public byte[] publicKey() {
      return tail(pair.getPublic().getEncoded(), 1184);
    }

    @Override
    public byte[] secret(byte[] encapsulated) throws GeneralSecurityException {
      return KEM.getInstance("ML-KEM")
          .newDecapsulator(pair.getPrivate())
          .decapsulate(encapsulated)
          .getEncoded();
    }
  }

  /** A key exchange by its name. */
  record Kind(String name, Supplier<Digest> digest, boolean isMlKem)
      implements Factory.Named<KeyExchange> {

    static Kind mlKem() {
      return new Kind("mlkem768x25519-sha256", SHA256::new, true);
    }

    static Kind sntrup(String name) {
      return new Kind(name, SHA512::new, false);
    }

    @Override
    public String getName() {
      return name;
    }

    @Override
    public KeyExchange create() {
      return new HybridKeyExchange(digest.get(), isMlKem);
    }
  }

  /** A secret that is sent and hashed as it is, and not as a number. */
  private static final class RawSecret extends BigInteger {

    private static final long serialVersionUID = 1L;

    private final byte[] bytes;

    RawSecret(byte[] bytes) {
      super(1, bytes);
      this.bytes = bytes;
    }

    @Override
    public byte[] toByteArray() {
      return bytes.clone();
    }
  }

  private final boolean isMlKem;
  private @Nullable KeyPair x25519;
  private @Nullable KeyEncapsulation encapsulation;
  private byte[] sent = new byte[0];
  private BigInteger secret = BigInteger.ZERO;

  private HybridKeyExchange(Digest digest, boolean isMlKem) {
    super(digest);
    this.isMlKem = isMlKem;
  }

  @Override
  public BigInteger getK() {
    return secret;
  }

  @Override
  public void init(
      Transport transport, String server, String client, byte[] serverInit, byte[] clientInit)
      throws GeneralSecurityException, TransportException {
    super.init(transport, server, client, serverInit, clientInit);
    digest.init();
    KeyPair classic = KeyPairGenerator.getInstance("X25519").generateKeyPair();
    x25519 = classic;
    KeyEncapsulation hybrid =
        isMlKem
            ? new MlKem(KeyPairGenerator.getInstance("ML-KEM-768").generateKeyPair())
            : new Sntrup();
    encapsulation = hybrid;
    sent = concat(hybrid.publicKey(), tail(classic.getPublic().getEncoded(), X25519_SIZE));
    transport.write(new SSHPacket(Message.KEXDH_INIT).putBytes(sent));
  }

  @Override
  public boolean next(Message message, SSHPacket packet)
      throws GeneralSecurityException, TransportException {
    KeyPair classic = x25519;
    KeyEncapsulation hybrid = encapsulation;
    if (message != Message.KEXDH_31 || classic == null || hybrid == null) {
      throw new TransportException("Unexpected packet: " + message);
    }
    byte[] key;
    byte[] received;
    byte[] signed;
    try {
      key = packet.readBytes();
      received = packet.readBytes();
      signed = packet.readBytes();
      hostKey = new Buffer.PlainBuffer(key).readPublicKey();
    } catch (Buffer.BufferException e) {
      throw new TransportException(e);
    }
    if (received.length <= X25519_SIZE) {
      throw new TransportException("The host's part of the key exchange is too short");
    }
    byte[] encapsulated = Arrays.copyOf(received, received.length - X25519_SIZE);
    byte[] both = concat(hybrid.secret(encapsulated), agree(classic, tail(received, X25519_SIZE)));
    digest.update(both, 0, both.length);
    secret = new RawSecret(digest.digest());

    Buffer.PlainBuffer all =
        initializedBuffer().putBytes(key).putBytes(sent).putBytes(received).putMPInt(secret);
    digest.update(all.array(), all.rpos(), all.available());
    H = digest.digest();
    Signature signature = trans.getHostKeyAlgorithm().newSignature();
    signature.initVerify(
        hostKey instanceof Certificate<?> certificate ? certificate.getKey() : hostKey);
    signature.update(H, 0, H.length);
    if (!signature.verify(signed)) {
      throw new TransportException("The host's signature of the key exchange is not valid");
    }
    return true;
  }

  private static byte[] agree(KeyPair own, byte[] other) throws GeneralSecurityException {
    byte[] encoded = own.getPublic().getEncoded();
    System.arraycopy(other, 0, encoded, encoded.length - X25519_SIZE, X25519_SIZE);
    KeyAgreement agreement = KeyAgreement.getInstance("X25519");
    agreement.init(own.getPrivate());
    agreement.doPhase(
        KeyFactory.getInstance("X25519").generatePublic(new X509EncodedKeySpec(encoded)), true);
    return agreement.generateSecret();
  }

  private static byte[] concat(byte[] first, byte[] second) {
    byte[] both = Arrays.copyOf(first, first.length + second.length);
    System.arraycopy(second, 0, both, first.length, second.length);
    return both;
  }

  private static byte[] tail(byte[] bytes, int size) {
    return Arrays.copyOfRange(bytes, bytes.length - size, bytes.length);
  }
}
