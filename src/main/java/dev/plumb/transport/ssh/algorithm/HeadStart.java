package dev.plumb.transport.ssh.algorithm;

import dev.plumb.openssl.ChaChaPoly;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.security.spec.X509EncodedKeySpec;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.crypto.KeyAgreement;
import net.schmizz.sshj.common.SSHRuntimeException;

/**
 * Uses the usual algorithms of a login once, on another processor, while playbooks are read. The
 * JDK then has initialized its providers and curves, and compiled their arithmetic, when the first
 * host answers. The keys are thrown away.
 */
public final class HeadStart {

  private static final AtomicBoolean BEGUN = new AtomicBoolean();

  private HeadStart() {}

  public static void begin() {
    if (Runtime.getRuntime().availableProcessors() > 1 && !BEGUN.getAndSet(true)) {
      Thread.ofPlatform().daemon().name("plumb-head-start").start(HeadStart::run);
    }
  }

  private static void run() {
    try {
      KeyPair exchanged = KeyPairGenerator.getInstance("X25519").generateKeyPair();
      KeyAgreement.getInstance("X25519").init(exchanged.getPrivate());
      KeyFactory.getInstance("X25519")
          .generatePublic(new X509EncodedKeySpec(exchanged.getPublic().getEncoded()));
      new JdkChaChaPoly(new byte[2 * ChaChaPoly.KEY_SIZE]).crypt(0, new byte[1], 0, 1);
      KeyPair signing = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
      KeyFactory keys = KeyFactory.getInstance("Ed25519");
      Signature signature = Signature.getInstance("Ed25519");
      signature.initSign(
          keys.generatePrivate(new PKCS8EncodedKeySpec(signing.getPrivate().getEncoded())));
      signature.initVerify(
          keys.generatePublic(new X509EncodedKeySpec(signing.getPublic().getEncoded())));
    } catch (GeneralSecurityException | SSHRuntimeException _) {
      // A connection that needs the algorithm reports that.
    }
  }
}
