package dev.plumb.transport.ssh.algorithm;

import java.security.SecureRandom;
import org.bouncycastle.crypto.AsymmetricCipherKeyPair;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKEMExtractor;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKeyGenerationParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeKeyPairGenerator;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimeParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimePrivateKeyParameters;
import org.bouncycastle.pqc.crypto.ntruprime.SNTRUPrimePublicKeyParameters;

/**
 * BouncyCastle's sntrup761. Only this class may name types of BouncyCastle: the JVM reads its
 * signed jar, which takes a third of a second, as soon as it verifies such a class.
 */
final class Sntrup implements HybridKeyExchange.KeyEncapsulation {

  private final AsymmetricCipherKeyPair pair;

  Sntrup() {
    SNTRUPrimeKeyPairGenerator generator = new SNTRUPrimeKeyPairGenerator();
    generator.init(
        new SNTRUPrimeKeyGenerationParameters(new SecureRandom(), SNTRUPrimeParameters.sntrup761));
    pair = generator.generateKeyPair();
  }

  @Override
  public byte[] publicKey() {
    return ((SNTRUPrimePublicKeyParameters) pair.getPublic()).getEncoded();
  }

  @Override
  public byte[] secret(byte[] encapsulated) {
    return new SNTRUPrimeKEMExtractor((SNTRUPrimePrivateKeyParameters) pair.getPrivate())
        .extractSecret(encapsulated);
  }
}
