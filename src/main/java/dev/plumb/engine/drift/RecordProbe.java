package dev.plumb.engine.drift;

import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Heap;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.zip.GZIPInputStream;

/**
 * The probe for the files of a record, as text. The record is most of what a host in sync sends,
 * and a cold JVM decrypts slowly, so a host with gzip compresses it.
 */
final class RecordProbe {
  private static final ShellScript READ = ShellScript.of(RecordProbe.class, "read-record.sh");
  private static final ShellScript STAMP = ShellScript.of(RecordProbe.class, "stamp-record.sh");
  private static final String COMPRESSED = "\n== managed.gz\n";
  private static final String GZIP_MAGIC = "\u001f\u008b";

  /** In bytes, as for any output of a host. A few bytes can expand to any size. */
  private static final int MAX_SIZE =
      (int) Math.min(64 << 20, Runtime.getRuntime().maxMemory() / 8);

  /** Its text and its entries take several times its size. */
  private static final long COPIES = 6;

  static final Probe<String> WHOLE = of(READ.command());

  private RecordProbe() {}

  /** Returns the probe that reads only a stamp of a record with more bytes. */
  static Probe<String> upTo(int bytes) {
    return of(STAMP.command(String.valueOf(bytes)));
  }

  private static Probe<String> of(Command question) {
    return Probe.of(
        question,
        exited -> exited.succeeded() ? text(exited.stdout()) : Probe.unreadable(question, exited));
  }

  private static Reading<String> text(Bytes output) {
    byte[] bytes = output.toArray();
    String characters = new String(bytes, StandardCharsets.ISO_8859_1);
    int heading = characters.indexOf(COMPRESSED + GZIP_MAGIC);
    if (heading < 0) {
      return Reading.of(output.text().stripTrailing());
    }
    int start = heading + COMPRESSED.length();
    try (InputStream in =
        new GZIPInputStream(new ByteArrayInputStream(bytes, start, bytes.length - start))) {
      byte[] managed = in.readNBytes(MAX_SIZE);
      return in.read() >= 0 || Heap.hasLessThan(COPIES * managed.length)
          ? Reading.unreadable("The record does not fit into memory.")
          : Reading.of(
              Bytes.of(bytes, 0, heading).text()
                  + "\n== managed\n"
                  + Bytes.of(managed).text()
                  + ".");
    } catch (IOException e) {
      return Reading.unreadable("The record has not arrived whole: " + e.getMessage() + ".");
    }
  }
}
