package dev.plumb.cli;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;

/** The ways in which editors and shells save a text. */
public enum SavedForm {
  CLEAN(StandardCharsets.UTF_8, "", "\n"),
  CRLF(StandardCharsets.UTF_8, "", "\r\n"),
  BYTE_ORDER_MARK(StandardCharsets.UTF_8, "\uFEFF", "\n"),
  NOTEPAD(StandardCharsets.UTF_8, "\uFEFF", "\r\n"),
  POWERSHELL(StandardCharsets.UTF_16LE, "\uFEFF", "\r\n"),
  UTF_16_BIG_ENDIAN(StandardCharsets.UTF_16BE, "\uFEFF", "\n");

  @SuppressWarnings("ImmutableEnumChecker") // Charsets are immutable.
  private final Charset charset;

  private final String mark;
  private final String lineEnd;

  SavedForm(Charset charset, String mark, String lineEnd) {
    this.charset = charset;
    this.mark = mark;
    this.lineEnd = lineEnd;
  }

  public byte[] of(String text) {
    return (mark + text.replace("\n", lineEnd)).getBytes(charset);
  }
}
