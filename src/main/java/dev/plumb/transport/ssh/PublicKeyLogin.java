package dev.plumb.transport.ssh;

import dev.plumb.transport.ssh.internal.EarlyLogin;
import java.io.IOException;
import java.util.Arrays;
import java.util.Objects;
import net.schmizz.sshj.common.Buffer;
import net.schmizz.sshj.common.Message;
import net.schmizz.sshj.common.SSHPacket;
import net.schmizz.sshj.transport.TransportException;
import net.schmizz.sshj.userauth.UserAuthException;
import net.schmizz.sshj.userauth.method.AbstractAuthMethod;
import org.jspecify.annotations.Nullable;

/**
 * A login with a key (RFC 4252, section 7). The host is asked whether it accepts the key before it
 * gets a signature, unless the login is early and the key signs without the user. sshj's own method
 * needs the private key, which an agent does not give away, and signs RSA certificates with SHA-1.
 */
final class PublicKeyLogin extends AbstractAuthMethod implements EarlyLogin.EarlyMethod {

  private static final String CERTIFICATE = "-cert-v01@openssh.com";

  private final Identity key;
  private final String rsaAlgorithm;
  private final @Nullable EarlyLogin early;
  private @Nullable SSHPacket first;
  private boolean isSigned;
  private boolean isRequested;
  private volatile boolean lacksSignature;

  /**
   * @param rsaAlgorithm the signature algorithm, should it be an RSA key
   */
  PublicKeyLogin(Identity key, String rsaAlgorithm, @Nullable EarlyLogin early) {
    super("publickey");
    this.rsaAlgorithm = rsaAlgorithm;
    this.key = key;
    this.early = early;
  }

  @Override
  public void prepare() throws UserAuthException {
    try {
      isSigned = early != null && key.signsAlone();
    } catch (IOException e) {
      throw new UserAuthException(e);
    }
    first = isSigned ? signed() : request(false);
  }

  /** Sends the first request. sshj calls this again after an early login. */
  @Override
  public void request() throws UserAuthException, TransportException {
    if (isRequested) {
      return;
    }
    if (first == null) {
      prepare();
    }
    isRequested = true;
    send(Objects.requireNonNull(first), isSigned);
  }

  private void send(SSHPacket request, boolean signed) throws TransportException {
    params.getTransport().write(request);
    if (signed && early != null) {
      early.requestProcess();
    }
  }

  private SSHPacket request(boolean signed) throws UserAuthException {
    try {
      byte[] publicKey = key.publicKey();
      String type = type(publicKey);
      return super.buildReq()
          .putBoolean(signed)
          .putString(type.endsWith(CERTIFICATE) ? certificateAlgorithm(type) : algorithm(type))
          .putBytes(publicKey);
    } catch (IOException e) {
      throw new UserAuthException(e);
    }
  }

  /** Returns the type of a public key, for example {@code ssh-ed25519}. */
  static String type(byte[] publicKey) throws IOException {
    return new Buffer.PlainBuffer(publicKey).readString();
  }

  /** Returns the signature algorithm. RSA's algorithms are not named like its keys. */
  private String algorithm(String type) {
    String plain = type.replace(CERTIFICATE, "");
    return plain.equals("ssh-rsa") ? rsaAlgorithm : plain;
  }

  /** Before 7.8, OpenSSH has one name for RSA certificates, whatever signs with them. */
  private String certificateAlgorithm(String type) {
    boolean isOld = params.getTransport().getServerVersion().matches("OpenSSH_7\\.[0-7](\\D.*)?");
    return isOld ? type : algorithm(type) + CERTIFICATE;
  }

  @Override
  public void handle(Message message, SSHPacket packet)
      throws UserAuthException, TransportException {
    if (message != Message.USERAUTH_60) {
      super.handle(message, packet);
      return;
    }
    send(signed(), true);
  }

  private SSHPacket signed() throws UserAuthException {
    SSHPacket request = request(true);
    byte[] data =
        new Buffer.PlainBuffer()
            .putString(params.getTransport().getSessionID())
            .putBuffer(request)
            .getCompactData();
    try {
      lacksSignature = true;
      byte[] signature = key.sign(algorithm(type(key.publicKey())), data);
      lacksSignature = false;
      return request.putBytes(signature);
    } catch (IOException e) {
      throw new UserAuthException(e);
    }
  }

  /** Returns whether a key was asked to sign, and has refused or has not answered yet. */
  boolean lacksSignatureOf(byte[] publicKey) throws IOException {
    return lacksSignature && Arrays.equals(key.publicKey(), publicKey);
  }
}
