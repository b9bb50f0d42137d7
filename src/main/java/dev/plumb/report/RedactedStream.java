package dev.plumb.report;

import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import java.io.ByteArrayOutputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.util.function.UnaryOperator;

/**
 * Masks secrets, control characters and commands to CI runners in UTF-8 text on its way out of
 * plumb: standard output, standard error and every report pass through one of these.
 *
 * <p>Holds back an unfinished line until its end, a flush or the close, so that a secret written in
 * pieces is masked as well. A secret of several lines is registered line by line.
 */
public final class RedactedStream extends FilterOutputStream {

  private final UnaryOperator<String> mask;
  private final ByteArrayOutputStream unfinished = new ByteArrayOutputStream();

  public RedactedStream(OutputStream out, Redaction redaction) {
    this(out, text -> redaction.isOff() ? text : RunnerCommands.disarm(redaction.apply(text)));
  }

  private RedactedStream(OutputStream out, UnaryOperator<String> mask) {
    super(out);
    this.mask = mask;
  }

  /**
   * Returns a stream for {@link LiveScreen}, which writes control characters itself. The texts that
   * it shows come from events, which have none.
   */
  public static RedactedStream forScreen(OutputStream out, Redaction redaction) {
    return new RedactedStream(out, text -> RunnerCommands.disarm(redaction.mask(text)));
  }

  /** Returns a stream for plumb's own commands to GitHub, each of which is one line. */
  public static RedactedStream forAnnotations(OutputStream out, Redaction redaction) {
    return new RedactedStream(out, text -> RunnerCommands.disarmInsideLines(redaction.apply(text)));
  }

  @Override
  public void write(int b) throws IOException {
    write(new byte[] {(byte) b}, 0, 1);
  }

  @Override
  public synchronized void write(byte[] bytes, int from, int length) throws IOException {
    int end = from + length;
    while (end > from && bytes[end - 1] != '\n') {
      end--;
    }
    if (end > from) {
      unfinished.write(bytes, from, end - from);
      writeMasked();
    }
    unfinished.write(bytes, end, from + length - end);
  }

  @Override
  public synchronized void flush() throws IOException {
    writeMasked();
    out.flush();
  }

  private void writeMasked() throws IOException {
    // Without loss, because plumb vault prints binary files.
    out.write(Bytes.utf8(mask.apply(Bytes.of(unfinished.toByteArray()).text())).toArray());
    unfinished.reset();
  }
}
