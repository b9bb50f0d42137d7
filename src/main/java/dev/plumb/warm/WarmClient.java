package dev.plumb.warm;

import dev.plumb.process.ExitStatus;
import dev.plumb.process.Signals;
import java.io.Console;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Passes a command to the warm process of the working directory, and its output to the user. It has
 * no start-up cache, so it uses few classes.
 */
public final class WarmClient {

  private static final List<String> SIGNALS = List.of("INT", "TERM", "HUP");

  private final WarmChannel server;
  private final PrintStream out = new PrintStream(new FileOutputStream(FileDescriptor.out));
  private final PrintStream err = new PrintStream(new FileOutputStream(FileDescriptor.err));
  private volatile boolean interrupted;

  private WarmClient(WarmChannel server) {
    this.server = server;
  }

  /**
   * Runs a command.
   *
   * @param args the file that names the server's socket; the launcher, for a run without the
   *     server; the terminals as {@link WarmRequest} has them; and the words of the command
   */
  public static void main(String[] args) throws IOException, InterruptedException {
    Path address = Path.of(args[0]);
    List<String> command = Arrays.asList(args).subList(3, args.length);
    int status = -1;
    try (SocketChannel socket = SocketChannel.open(StandardProtocolFamily.UNIX)) {
      if (connect(socket, address)) {
        WarmRequest request =
            new WarmRequest(command, System.getenv(), args[2], ProcessContext.describe());
        status = new WarmClient(new WarmChannel(socket)).run(request);
      }
    } catch (IOException _) {
      // The server refused the command: it runs another one, or is about to end.
    }
    Runtime.getRuntime().halt(status < 0 ? runWithout(args[1], command) : status);
  }

  private static boolean connect(SocketChannel socket, Path address) throws IOException {
    try {
      return socket.connect(UnixDomainSocketAddress.of(Files.readString(address)));
    } catch (IOException _) {
      // The server was killed, so it left the file.
      Files.deleteIfExists(address);
      return false;
    }
  }

  /** Returns the exit status, or -1 if the server did not accept the command. */
  private int run(WarmRequest request) throws IOException {
    request.send(server);
    if (server.receive() != WarmChannel.STARTED) {
      return -1;
    }
    String _ = server.text();
    // On another thread: the server works meanwhile.
    Thread.ofPlatform().daemon().start(this::forwardSignals);
    try {
      while (true) {
        int message = server.receive();
        switch (message) {
          case WarmChannel.OUT -> out.write(server.bytes());
          case WarmChannel.ERR -> err.write(server.bytes());
          case WarmChannel.PROMPT -> answer(server.text(), false);
          case WarmChannel.PROMPT_HIDDEN -> answer(server.text(), true);
          case WarmChannel.ENDED -> {
            return Integer.parseInt(server.text());
          }
          default -> {
            return lost();
          }
        }
      }
    } catch (IOException _) {
      return lost();
    }
  }

  private int lost() {
    if (interrupted) {
      return ExitStatus.INTERRUPTED.number();
    }
    err.println("plumb: the warm process was killed. To continue the run, repeat the command.");
    return ExitStatus.BUG.number();
  }

  private void forwardSignals() {
    Signals.on(
        SIGNALS,
        () -> {
          interrupted = true;
          send(WarmChannel.INTERRUPT, "");
        });
  }

  private void answer(String question, boolean hidden) {
    Console console = Objects.requireNonNull(System.console());
    if (!console.isTerminal()) {
      send(WarmChannel.NO_ANSWER, "");
    } else if (question.isEmpty()) {
      send(WarmChannel.ANSWER, "");
    } else if (hidden) {
      char[] typed = console.readPassword("%s", question);
      send(WarmChannel.ANSWER, typed == null ? "" : new String(typed));
    } else {
      send(WarmChannel.ANSWER, Objects.requireNonNullElse(console.readLine("%s", question), ""));
    }
  }

  private void send(int message, String text) {
    try {
      server.send(message, text);
    } catch (IOException _) {
      // The loop that receives reports the end of the server.
    }
  }

  private static int runWithout(String launcher, List<String> command)
      throws IOException, InterruptedException {
    List<String> words = new ArrayList<>(List.of(launcher));
    words.addAll(command);
    ProcessBuilder builder = new ProcessBuilder(words).inheritIO();
    builder.environment().put("PLUMB_WARM", "no");
    Process plumb = builder.start();
    // A terminal sends INT to both processes.
    Signals.on(List.of("INT"), () -> {});
    Signals.on(List.of("TERM", "HUP"), plumb::destroy);
    return plumb.waitFor();
  }
}
