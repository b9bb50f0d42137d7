package dev.plumb.diagnostic;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;

/** Reads whole files that the user names, but nothing without end. */
public final class InputFile {

  /** The limit for the size of a file. Vault files have their own. */
  public static final int MAX_BYTES = 32 << 20;

  private static final int FILE_TYPE = 0170000;
  private static final int PIPE = 0010000;

  private InputFile() {}

  /**
   * Reads a file, or a pipe of the shell: {@code <(command)}.
   *
   * @throws IOException if it is not readable
   * @throws BadInputException if it is too large or a named pipe
   */
  public static byte[] bytes(Path file) throws IOException {
    return bytes(file, MAX_BYTES);
  }

  /** Reads a file with another limit for its size. */
  public static byte[] bytes(Path file, int limit) throws IOException {
    boolean regular = Files.isRegularFile(file);
    boolean pipe =
        !regular
            && Files.exists(file)
            && ((int) Files.getAttribute(file, "unix:mode") & FILE_TYPE) == PIPE;
    if (pipe && !file.startsWith("/dev") && !file.startsWith("/proc")) {
      throw unsuitable(
          "Not a file", file, "%s is a named pipe. Reading it could take forever.".formatted(file));
    }
    if (regular) {
      long size = Files.size(file);
      int allowed =
          size > limit && Ciphertext.isVault(beginning(file)) ? Ciphertext.MAX_VAULT_FILE : limit;
      if (size > allowed) {
        throw tooLarge(file, allowed);
      }
      return Files.readAllBytes(file);
    }
    try (InputStream in = Files.newInputStream(file)) {
      byte[] bytes = in.readNBytes(limit + 1);
      if (bytes.length > limit) {
        throw tooLarge(file, limit);
      }
      return bytes;
    }
  }

  /** Reads as much of a regular file as shows its kind. */
  public static byte[] beginning(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return in.readNBytes(Ciphertext.BEGINNING);
    }
  }

  /**
   * Returns bytes without a mark and without zeros. A signature such as {@code #!} then shows the
   * kind of file, so that one in a wrong encoding gets an error and is not taken for other data.
   */
  public static String signature(byte[] bytes) {
    return new String(bytes, StandardCharsets.US_ASCII)
        .replace("\0", "")
        .replaceFirst("^\uFFFD+", "");
  }

  /**
   * Reads a text as {@link TextDecoder} does.
   *
   * @throws TextDecoder.NotTextException if it is no text
   */
  public static String text(Path file) throws IOException {
    return TextDecoder.decode(bytes(file));
  }

  /**
   * Reads a file of OpenSSH with one character for each byte of its UTF-8 form. OpenSSH accepts any
   * byte but zero in a comment.
   */
  public static String rawText(Path file) throws IOException {
    byte[] bytes = Files.readAllBytes(file);
    String raw = new String(bytes, StandardCharsets.ISO_8859_1);
    return TextDecoder.isMarked(bytes) || raw.indexOf(0) >= 0
        ? new String(
            TextDecoder.decode(bytes).getBytes(StandardCharsets.UTF_8), StandardCharsets.ISO_8859_1)
        : raw;
  }

  /** Returns why a file was not read, in sentences that continue "the file". */
  public static String problem(Path file, IOException e) {
    if (e instanceof TextDecoder.NotTextException notText) {
      return notText.getMessage();
    }
    if (Files.isDirectory(file)) {
      return "is a directory.";
    }
    return Files.exists(file) ? "is not readable. Check its file mode." : "does not exist.";
  }

  private static BadInputException tooLarge(Path file, int limit) {
    return unsuitable(
        "File too large", file, "%s has more than %d MiB. Split it.".formatted(file, limit >> 20));
  }

  private static BadInputException unsuitable(String summary, Path file, String detail) {
    Place place = new Place(new SourceText(file.toString(), ""), 0, 0, 0);
    return new BadInputException(summary, place, detail);
  }
}
