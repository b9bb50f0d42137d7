package dev.plumb.transport;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Reply;
import dev.plumb.transport.shell.ReplyParser;
import dev.plumb.transport.shell.Script;
import dev.plumb.transport.shell.ShellLoop;
import dev.plumb.transport.shell.StreamedScript;
import dev.plumb.transport.shell.Timeouts;
import dev.plumb.value.Secret;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.Supplier;

/**
 * One long-lived shell of one user on a host, which runs the loop of {@link
 * dev.plumb.transport.shell.ShellLoop} and the conversation with it. Used by one thread at a time.
 */
final class Shell implements AutoCloseable {

  /** The shell exited or timed out before its greeting. */
  static final class StartException extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether the connection was lost, so that the shell may have started. */
    final boolean connectionLost;

    /** Whether the password was requested again after it was sent. */
    final boolean wrongPassword;

    StartException(String said, boolean lost, boolean wrongPassword) {
      super(said, null, false, false);
      this.connectionLost = lost;
      this.wrongPassword = wrongPassword;
    }

    String output() {
      return String.valueOf(getMessage());
    }
  }

  /**
   * How a shell is started.
   *
   * @param greeting the first output of the loop
   * @param prompt the password prompt
   */
  record Handshake(String greeting, String prompt, Optional<Secret> password) {}

  /** Kills the current job of a shell. */
  interface JobKiller {

    /**
     * @param onlyIfVerbose whether to spare it if its outputs are of a reasonable size
     */
    void kill(Shell shell, int job, boolean onlyIfVerbose);
  }

  /**
   * A reply.
   *
   * @param unanswered positions of questions that others kept from being answered, and that may be
   *     asked again
   */
  record Exchange(
      Reply reply,
      List<Integer> unanswered,
      List<Duration> stepTimes,
      List<Duration> questionTimes) {}

  /** When to check the size of outputs first; then after twice the time, and so on. */
  private static final Duration FIRST_LOOK = Duration.ofSeconds(2);

  private static final int MAX_OUTPUT_BEFORE_GREETING = 256 * 1024;

  private final RemoteProcess pipe;
  private final BackgroundReader pump;
  private final Handshake entry;
  private final BooleanSupplier hostAnswers;
  private Optional<Script> sent;
  private boolean greeted;
  private boolean passwordGiven;
  private boolean closed;
  private boolean untidy;
  private volatile boolean mayHaveLock;
  private String before = "";
  private String processId = "";
  private String folder = "";

  /**
   * @param sent the script that the shell was started with
   * @param hostAnswers whether the connection works, asked after a silence
   */
  Shell(
      RemoteProcess pipe,
      Handshake entry,
      Optional<Script> sent,
      Duration maxSilence,
      BooleanSupplier hostAnswers) {
    this.sent = sent;
    this.pipe = pipe;
    this.pump = BackgroundReader.of(pipe.output(), maxSilence, hostAnswers);
    this.entry = entry;
    this.hostAnswers = hostAnswers;
  }

  boolean isUsable() {
    return !closed && !pump.isEnded();
  }

  boolean hasGreeted() {
    return greeted;
  }

  /** Returns the process id of the loop. */
  String processId() {
    return processId;
  }

  /** Returns the loop's directory on the host. */
  String folder() {
    return folder;
  }

  /** Returns once that temporary files may have been left on the host. */
  boolean takeUntidy() {
    boolean was = untidy;
    untidy = false;
    return was;
  }

  /** Notes that the loop is asked to take the host's lock. */
  void expectLock() {
    mayHaveLock = true;
  }

  /** Returns the command that ends the loop from another one, if it may have the lock. */
  Optional<Command> releaseCommand() {
    return mayHaveLock && greeted
        ? Optional.of(ShellLoop.endCommand(processId, entry.greeting()))
        : Optional.empty();
  }

  /** Waits for the greeting, and sends the password only when prompted. */
  void awaitGreeting(Duration atMost) throws StartException {
    long deadline = System.nanoTime() + atMost.toNanos();
    while (!greeted) {
      switch (pump.next(deadline)) {
        case BackgroundReader.ReadResult.Data(ByteBuffer bytes) -> {
          before += StandardCharsets.ISO_8859_1.decode(bytes);
          if (before.length() > MAX_OUTPUT_BEFORE_GREETING) {
            throw notThere("It printed without end: " + before.substring(0, 200), false);
          }
          answerPrompt();
          readGreeting();
        }
        case BackgroundReader.ReadResult.TimedOut() ->
            throw notThere(
                "plumb: gave up after %d seconds\n%s"
                    .formatted(atMost.toSeconds(), outputBeforeGreeting()),
                false);
        case BackgroundReader.ReadResult.Ended(var why) ->
            throw why == null ? notThere(outputBeforeGreeting(), false) : notThere(why, true);
      }
    }
  }

  private void answerPrompt() throws StartException {
    int at = before.indexOf(entry.prompt());
    if (at < 0) {
      return;
    }
    before = before.substring(at + entry.prompt().length());
    if (passwordGiven) {
      close();
      throw new StartException(outputBeforeGreeting(), false, true);
    }
    if (entry.password().isEmpty()) {
      throw notThere("a password is required", false);
    }
    passwordGiven = true;
    try {
      pipe.input()
          .write((entry.password().orElseThrow().reveal() + "\n").getBytes(StandardCharsets.UTF_8));
      pipe.input().flush();
    } catch (IOException e) {
      throw notThere(String.valueOf(e.getMessage()), true);
    }
  }

  private void readGreeting() throws StartException {
    int at = before.indexOf(entry.greeting() + " ");
    int end = at < 0 ? -1 : before.indexOf('\n', at);
    if (end >= 0) {
      String[] words = before.substring(at, end).split(" ");
      if (words.length != 3 && words.length != 4) {
        throw notThere(outputBeforeGreeting(), false);
      }
      processId = words[1];
      folder = words[2];
      untidy = words.length == 4;
      before = before.substring(end + 1);
      greeted = true;
    }
  }

  private StartException notThere(String said, boolean lost) {
    String errors = "";
    try {
      errors = pump.isEnded() ? pipe.errors() : "";
    } catch (IOException _) {
      // There is no more output to report.
    }
    close();
    return new StartException((said + "\n" + errors).strip(), lost, false);
  }

  private String outputBeforeGreeting() {
    return new String(before.getBytes(StandardCharsets.ISO_8859_1), StandardCharsets.UTF_8);
  }

  /**
   * Sends a script and reads its reply, or reads the reply to the script that the shell was started
   * with.
   *
   * @throws StartException if the shell did not start: nothing was run
   */
  Exchange exchange(Supplier<Script> next, Timeouts limits, OutputMemory memory, JobKiller killer)
      throws StartException {
    Script script = sent.orElseGet(next);
    if (sent.isEmpty()) {
      ScriptSender.send(script, pipe.input());
    }
    sent = Optional.empty();
    if (!greeted) {
      awaitGreeting(limits.question());
    }
    try (OutputMemory.Room room = memory.room()) {
      return read(script, new ReplyParser(script, room), limits, killer);
    }
  }

  private Exchange read(Script script, ReplyParser frame, Timeouts limits, JobKiller killer) {
    Optional<String> broken = Optional.empty();
    boolean connectionLost = false;
    int late = -1;
    long[] times = new long[script.size()];
    long lastEnd = System.nanoTime();
    long deadline = deadline(script, 0, limits);
    Duration untilLook = FIRST_LOOK;
    long look = System.nanoTime() + untilLook.toNanos();
    try {
      frame.accept(ByteBuffer.wrap(before.getBytes(StandardCharsets.ISO_8859_1)));
      before = "";
      while (!frame.isComplete() && broken.isEmpty()) {
        int inFlight = frame.endedJobs();
        boolean looksFirst = look - deadline < 0 && inFlight < script.size();
        switch (pump.next(looksFirst ? look : deadline)) {
          case BackgroundReader.ReadResult.Data(ByteBuffer bytes) -> {
            frame.accept(bytes);
            if (frame.endedJobs() > inFlight) {
              long now = System.nanoTime();
              // Ends that arrive together cannot be told apart, but a slow question that ends
              // together with an earlier one was answered by a helper meanwhile.
              int until =
                  Math.max(inFlight + 1, Math.min(frame.endedJobs(), script.firstSlowJob()));
              Arrays.fill(times, inFlight, until, (now - lastEnd) / (until - inFlight));
              lastEnd = now;
            }
            deadline = deadline(script, frame.endedJobs(), limits);
            untilLook = FIRST_LOOK;
            look = System.nanoTime() + untilLook.toNanos();
          }
          case BackgroundReader.ReadResult.TimedOut() -> {
            if (looksFirst) {
              killer.kill(this, inFlight, true);
              // Not multipliedBy(), which initializes BigDecimal.
              untilLook = untilLook.plus(untilLook);
              look = System.nanoTime() + untilLook.toNanos();
            } else if (late == inFlight || inFlight == script.size()) {
              broken = Optional.of("another command on the same shell did not end in time");
            } else {
              late = inFlight;
              frame.timedOut(inFlight);
              killer.kill(this, inFlight, false);
              deadline = System.nanoTime() + limits.grace().toNanos();
            }
          }
          case BackgroundReader.ReadResult.Ended(var why) -> {
            connectionLost = why != null || !hostAnswers.getAsBoolean();
            broken = Optional.of(why == null ? "the shell on the host ended" : why);
          }
        }
      }
    } catch (ReplyParser.ProtocolException e) {
      broken = Optional.of(String.valueOf(e.getMessage()));
    }
    if (broken.isPresent() || frame.shellExits()) {
      close();
    }
    Reply reply =
        frame.reply(
            missing(
                script,
                late,
                frame.endedJobs(),
                broken.orElse("its output is gone"),
                connectionLost));
    return new Exchange(
        reply,
        connectionLost ? List.of() : frame.unanswered(),
        script.timesOfSteps(times),
        script.timesOfQuestions(times));
  }

  /**
   * Runs one command with streamed input and output. The shell, which must have greeted, belongs to
   * that command and ends with it.
   */
  ShellProcess stream(StreamedScript streamed, Duration limit, Runnable onLate) {
    try {
      pipe.input().write(streamed.header());
      pipe.input().flush();
    } catch (IOException e) {
      pump.finish(new BackgroundReader.ReadResult.Ended(String.valueOf(e.getMessage())));
    }
    streamed.accept(ByteBuffer.wrap(before.getBytes(StandardCharsets.ISO_8859_1)));
    before = "";
    return new ShellProcess(pipe, pump, streamed, limit, onLate);
  }

  private static IntFunction<Exec> missing(
      Script script, int late, int inFlight, String why, boolean connectionLost) {
    return job ->
        late == inFlight && job == inFlight
            ? new Exec.TimedOut(script.timeout(job))
            : connectionLost ? new Exec.Lost(why) : new Exec.Unread(Optional.empty(), why);
  }

  private static long deadline(Script script, int job, Timeouts limits) {
    Duration limit = job < script.size() ? script.timeout(job) : limits.grace();
    return System.nanoTime() + limit.toNanos();
  }

  /** Ends an idle shell, and waits until its process is gone. */
  void exit(Duration atMost) {
    long deadline = System.nanoTime() + atMost.toNanos();
    try {
      if (isUsable() && greeted) {
        pipe.input().write(ShellLoop.EXIT.getBytes(StandardCharsets.US_ASCII));
        pipe.input().flush();
        while (pump.next(deadline) instanceof BackgroundReader.ReadResult.Data) {
          // What a logout prints is of no use.
        }
      }
    } catch (IOException _) {
      // It has ended with its connection.
    }
    close();
  }

  /** Closes the shell; the loop exits after its current work. Any thread may call it. */
  @Override
  public void close() {
    closed = true;
    pump.finish(new BackgroundReader.ReadResult.Ended("plumb closed the shell"));
    pipe.close();
  }
}
