package dev.plumb.host.net;

import dev.plumb.diagnostic.BadInputException;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.Optional;
import java.util.zip.GZIPInputStream;

/** Decodes the body of a response with {@code Content-Encoding: gzip}. */
public final class Gzip {

  /** The limit in bytes, as a small body can expand to any size. */
  private static final int MAX_SIZE = 64 << 20;

  private Gzip() {}

  /** Returns the content; nothing if the bytes are not in this format. */
  public static Optional<byte[]> decompress(byte[] body) {
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(body))) {
      byte[] content = in.readNBytes(MAX_SIZE);
      if (in.read() >= 0) {
        throw new BadInputException(
            "Response too large",
            "The decompressed response exceeds %d MiB. Store it with \"dest\"."
                .formatted(MAX_SIZE >> 20));
      }
      return Optional.of(content);
    } catch (IOException _) {
      return Optional.empty();
    }
  }
}
