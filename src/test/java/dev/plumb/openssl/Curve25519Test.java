package dev.plumb.openssl;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.abort;

import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.PublicKey;
import java.security.Signature;
import java.security.interfaces.EdECPrivateKey;
import java.security.interfaces.XECPrivateKey;
import java.util.Arrays;
import javax.crypto.KeyAgreement;
import org.junit.jupiter.api.Test;

class Curve25519Test {

  private final Curve25519 curve =
      OpenSsl.curve25519().orElseGet(() -> abort("OpenSSL 3 is not installed"));

  private static byte[] raw(PublicKey key) {
    byte[] encoded = key.getEncoded();
    return Arrays.copyOfRange(encoded, encoded.length - Curve25519.KEY_SIZE, encoded.length);
  }

  @Test
  void agreesOnTheSameSecretAsTheJdk() throws GeneralSecurityException {
    KeyPair own = KeyPairGenerator.getInstance("X25519").generateKeyPair();
    KeyPair other = KeyPairGenerator.getInstance("X25519").generateKeyPair();
    KeyAgreement agreement = KeyAgreement.getInstance("X25519");
    agreement.init(other.getPrivate());
    agreement.doPhase(own.getPublic(), true);
    byte[] secret = ((XECPrivateKey) own.getPrivate()).getScalar().orElseThrow();

    assertThat(curve.publicKey(secret)).isEqualTo(raw(own.getPublic()));
    assertThat(curve.agree(secret, raw(other.getPublic())).orElseThrow())
        .isEqualTo(agreement.generateSecret());
    assertThat(curve.agree(secret, new byte[Curve25519.KEY_SIZE])).isEmpty();
    assertThat(curve.agree(secret, new byte[] {9})).isEmpty();
  }

  @Test
  void signsAsTheJdkAndAcceptsNothingElse() throws GeneralSecurityException {
    KeyPair pair = KeyPairGenerator.getInstance("Ed25519").generateKeyPair();
    byte[] key = raw(pair.getPublic());
    byte[] data = {1, 2, 3};
    Signature jdk = Signature.getInstance("Ed25519");
    jdk.initSign(pair.getPrivate());
    jdk.update(data);

    byte[] signed = curve.sign(((EdECPrivateKey) pair.getPrivate()).getBytes().orElseThrow(), data);

    assertThat(signed).isEqualTo(jdk.sign());
    assertThat(curve.verify(key, data, signed)).isTrue();
    assertThat(curve.verify(key, new byte[] {1, 2, 4}, signed)).isFalse();
    assertThat(curve.verify(key, data, Arrays.copyOf(signed, 63))).isFalse();
    assertThat(curve.verify(key, data, new byte[0])).isFalse();
    signed[0] ^= 1;
    assertThat(curve.verify(key, data, signed)).isFalse();
  }
}
