package dev.plumb.process.warm;

import dev.plumb.process.InterruptHandler;
import dev.plumb.process.Prompter;
import dev.plumb.process.Signals;
import java.io.BufferedReader;
import java.io.Closeable;
import java.io.FileInputStream;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;

/**
 * The server's end of the named pipes that the launcher makes for one command.
 *
 * <ul>
 *   <li>{@code request}: a {@link WarmRequest}.
 *   <li>{@code out} and {@code err}: the output. If both lead to one file, {@code out} has all of
 *       it, which keeps its order.
 *   <li>{@code reply}, in lines: {@code refused REASON}; or {@code started}, any number of {@code
 *       ask} and {@code ask-hidden}, and the exit status.
 *   <li>{@code input}, in lines: {@code interrupt} at any time; for a question {@code ready}, and
 *       then {@code answer TEXT}, or {@code again} after a signal.
 * </ul>
 */
final class WarmCall implements Prompter, Closeable {

  private static final List<String> PIPES = List.of("request", "out", "err", "reply", "input");
  private static final String ANSWER = "answer ";

  /** What {@link #answers} has once the launcher has ended. */
  private static final String GONE = "gone";

  /** Time for a signal to end this process, so that the launcher does not ask for a dead one. */
  private static final long SIGNAL_MILLIS = 300;

  private final WarmRequest request;
  private final boolean hasProcessId;
  private final OutputStream out;
  private final OutputStream err;
  private final OutputStream reply;
  private final InputStream input;
  private final BlockingQueue<String> answers = new LinkedBlockingQueue<>();
  private volatile boolean ended;

  /**
   * Opens the pipes, which waits forever if the launcher was killed meanwhile.
   *
   * @param stem their path without the ending
   */
  WarmCall(Path stem, long processId) throws IOException {
    try (InputStream text = new FileInputStream(pipe(stem, "request"))) {
      request = WarmRequest.parse(text.readAllBytes());
    }
    hasProcessId = ProcessContext.hasOpen(processId, Path.of(pipe(stem, "reply")));
    reply = new FileOutputStream(pipe(stem, "reply"));
    input = new FileInputStream(pipe(stem, "input"));
    out = new FileOutputStream(pipe(stem, "out"));
    err = request.hasOneOutput() ? out : new FileOutputStream(pipe(stem, "err"));
    for (String name : PIPES) {
      Files.deleteIfExists(Path.of(pipe(stem, name)));
    }
  }

  private static String pipe(Path stem, String name) {
    return stem + "." + name;
  }

  WarmRequest request() {
    return request;
  }

  /** Returns whether the launcher's process id means the launcher here, too. */
  boolean hasProcessId() {
    return hasProcessId;
  }

  OutputStream out() {
    return out;
  }

  OutputStream err() {
    return err;
  }

  /** Makes the launcher run the command by itself. */
  void refuse(String reason) throws IOException {
    send("refused " + reason.replaceAll("\\p{Cntrl}", "?"));
  }

  /** Accepts the command. From now on, the launcher's signals are those of this process. */
  void start() throws IOException {
    send("started");
    Thread.ofPlatform().daemon().start(this::listen);
  }

  void end(int status) throws IOException {
    ended = true;
    send(Integer.toString(status));
  }

  private void send(String line) throws IOException {
    reply.write((line + "\n").getBytes(StandardCharsets.UTF_8));
  }

  private void listen() {
    BufferedReader lines = new BufferedReader(new InputStreamReader(input, WarmRequest.ENCODING));
    try {
      for (String line = lines.readLine(); line != null && !ended; line = lines.readLine()) {
        if (line.equals("interrupt")) {
          Signals.raise(InterruptHandler.FORWARDED);
        } else {
          answers.add(line);
        }
      }
    } catch (IOException _) {
      // As at the end of the lines.
    }
    answers.add(GONE);
    if (!ended) {
      Signals.raise(InterruptHandler.FORWARDED);
    }
  }

  @Override
  public boolean isInteractive() {
    return request.isInteractive();
  }

  @Override
  public synchronized Optional<String> prompt(String text, boolean hidden) {
    try {
      while (isInteractive()) {
        send(hidden ? "ask-hidden" : "ask");
        if (nextAnswer().equals(GONE)) {
          break;
        }
        // Behind the earlier output, and only now that the terminal has no echo.
        out.write(text.getBytes(StandardCharsets.UTF_8));
        String line = nextAnswer();
        if (line.startsWith(ANSWER)) {
          return Optional.of(line.substring(ANSWER.length()));
        }
        Thread.sleep(SIGNAL_MILLIS);
      }
    } catch (IOException _) {
      // The launcher has ended.
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    return Optional.empty();
  }

  private String nextAnswer() throws InterruptedException {
    String line = answers.take();
    if (line.equals(GONE)) {
      answers.add(GONE);
    }
    return line;
  }

  @Override
  public void close() throws IOException {
    ended = true;
    for (Closeable pipe : List.of(out, err, reply, input)) {
      pipe.close();
    }
  }
}
