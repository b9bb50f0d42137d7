package dev.plumb.project.inventory;

import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.value.Bytes;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Runs a program of the user on the control machine, with a time limit and bounded output. */
public final class LocalProgram {

  private static final int MAX_BYTES = 32 * 1024 * 1024;
  private static final int MAX_ERROR_BYTES = 64 * 1024;

  private LocalProgram() {}

  /** How a program ended. */
  public record Result(int status, String out, String err) {}

  /**
   * Runs a program without input.
   *
   * @param showsErrors whether the user sees its standard error at once, so that it can ask
   * @throws IOException if it cannot be run, exceeds the limit or prints too much; the message
   *     continues a sentence about the program
   */
  public static Result run(List<String> command, Duration limit, boolean showsErrors)
      throws IOException {
    Optional<String> defect = defect(Path.of(command.getFirst()));
    try {
      Result result =
          run(
              new ProcessBuilder(command)
                  .redirectInput(Redirect.from(new File("/dev/null")))
                  .redirectError(showsErrors ? Redirect.INHERIT : Redirect.PIPE)
                  .start(),
              limit);
      if (result.status() == 0 || defect.isEmpty()) {
        return result;
      }
    } catch (IOException e) {
      if (defect.isEmpty()) {
        throw e;
      }
    }
    throw new IOException(defect.get());
  }

  /** Returns the probable cause if a script fails. Some interpreters accept CRLF. */
  private static Optional<String> defect(Path program) throws IOException {
    byte[] bytes =
        Files.isRegularFile(program) && Files.isReadable(program)
            ? InputFile.beginning(program)
            : new byte[0];
    String text = InputFile.signature(bytes);
    if (text.startsWith("#!") && !Bytes.of(bytes).text().startsWith("#!")) {
      throw new IOException(
          "it has a byte order mark or is UTF-16. Save it as UTF-8 without a byte order mark");
    }
    return text.matches("(?s)#![^\n]*\r.*")
        ? Optional.of("it has CRLF line endings. Save it with LF line endings")
        : Optional.empty();
  }

  /**
   * Runs a line of the shell in a directory, without input. The line may contain secrets: no other
   * user can see it.
   *
   * @throws IOException as above
   */
  public static Result shell(String line, String directory, Duration limit) throws IOException {
    Process shell =
        new ProcessBuilder(
                "sh", "-c", "line=$(cat)\ncd -- \"$0\" && eval \"$line\" </dev/null", directory)
            .start();
    try (OutputStream input = shell.getOutputStream()) {
      input.write(Bytes.utf8(line).toArray());
    }
    return run(shell, limit);
  }

  private static Result run(Process process, Duration limit) throws IOException {
    try {
      long deadline = System.nanoTime() + limit.toNanos();
      FutureTask<byte[]> err = start(() -> beginning(process.getErrorStream()));
      FutureTask<byte[]> out = start(() -> process.getInputStream().readNBytes(MAX_BYTES + 1));
      byte[] printed = out.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      if (printed.length > MAX_BYTES) {
        throw new IOException("it printed more than " + (MAX_BYTES >> 20) + " MiB");
      }
      if (!process.waitFor(deadline - System.nanoTime(), TimeUnit.NANOSECONDS)) {
        throw new TimeoutException();
      }
      byte[] errors = err.get(deadline - System.nanoTime(), TimeUnit.NANOSECONDS);
      return new Result(process.exitValue(), utf8(printed), Bytes.of(errors).text());
    } catch (TimeoutException e) {
      throw new IOException("it did not finish within " + limit.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      throw new IOException("its output is not readable: " + e.getCause(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("it was interrupted", e);
    } finally {
      process.descendants().forEach(ProcessHandle::destroyForcibly);
      process.destroyForcibly();
    }
  }

  private static FutureTask<byte[]> start(Callable<byte[]> read) {
    FutureTask<byte[]> reading = new FutureTask<>(read);
    Thread.ofPlatform().daemon().start(reading);
    return reading;
  }

  private static byte[] beginning(InputStream in) throws IOException {
    byte[] beginning = in.readNBytes(MAX_ERROR_BYTES);
    in.transferTo(OutputStream.nullOutputStream());
    return beginning;
  }

  /** Without a byte order mark, output can be any bytes, such as names with zeros between them. */
  private static String utf8(byte[] bytes) throws IOException {
    try {
      return TextDecoder.isMarked(bytes) ? TextDecoder.decode(bytes) : Bytes.of(bytes).text();
    } catch (TextDecoder.NotTextException e) {
      throw new IOException("its output " + e.getMessage().replaceFirst("\\. Save.*", ""), e);
    }
  }
}
