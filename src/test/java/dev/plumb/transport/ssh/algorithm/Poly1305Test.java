package dev.plumb.transport.ssh.algorithm;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Random;
import org.bouncycastle.crypto.params.KeyParameter;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class Poly1305Test {

  private static final HexFormat HEX = HexFormat.of();

  @Test
  void agreesWithTheExampleOfTheStandard() {
    byte[] key = HEX.parseHex("85d6be7857556d337f4452fe42d506a80103808afb0db2fd4abff6af4149f51b");
    byte[] text = "Cryptographic Forum Research Group".getBytes(StandardCharsets.US_ASCII);

    assertThat(HEX.formatHex(new Poly1305(key).tag(text, 0, text.length)))
        .isEqualTo("a8061dc1305136c6c22b8baf0c0127a9");
  }

  /** Sums close to the modulus (RFC 8439, appendix A.3, vectors 7 to 11). */
  @ParameterizedTest
  @CsvSource({
    "02000000000000000000000000000000, 00, ffffffffffffffffffffffffffffffff, 03",
    "02000000000000000000000000000000, ff, 02000000000000000000000000000000, 03",
    "01000000000000000000000000000000, 00,"
        + " fffffffffffffffffffffffffffffffff0ffffffffffffffffffffffffffffff"
        + "11000000000000000000000000000000, 05",
    "01000000000000000000000000000000, 00,"
        + " fffffffffffffffffffffffffffffffffbfefefefefefefefefefefefefefefe"
        + "01010101010101010101010101010101, 00",
    "02000000000000000000000000000000, 00, fdffffffffffffffffffffffffffffff, fa"
  })
  void reducesSumsCloseToTheModulus(String r, String s, String text, String firstByte) {
    byte[] key = Arrays.copyOf(HEX.parseHex(r), 32);
    Arrays.fill(key, 16, 32, HEX.parseHex(s)[0]);
    byte[] data = HEX.parseHex(text);

    byte[] tag = new Poly1305(key).tag(data, 0, data.length);

    assertThat(HEX.toHexDigits(tag[0])).isEqualTo(firstByte);
    assertThat(tag).isEqualTo(byBouncyCastle(key, data));
  }

  @Test
  void agreesWithBouncyCastleForAnyLength() {
    Random random = new Random(1);
    for (int length = 0; length < 500; length++) {
      byte[] key = new byte[32];
      random.nextBytes(key);
      byte[] data = new byte[length + 3];
      random.nextBytes(data);

      assertThat(new Poly1305(key).tag(data, 3, length))
          .as("%s bytes", length)
          .isEqualTo(byBouncyCastle(key, Arrays.copyOfRange(data, 3, data.length)));
    }
  }

  private static byte[] byBouncyCastle(byte[] key, byte[] data) {
    var authenticator = new org.bouncycastle.crypto.macs.Poly1305();
    authenticator.init(new KeyParameter(key));
    authenticator.update(data, 0, data.length);
    byte[] tag = new byte[16];
    authenticator.doFinal(tag, 0);
    return tag;
  }
}
