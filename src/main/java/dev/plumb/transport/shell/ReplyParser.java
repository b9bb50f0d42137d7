package dev.plumb.transport.shell;

import dev.plumb.remote.Exec;
import dev.plumb.remote.Reply;
import dev.plumb.value.Bytes;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.HashSet;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses the output of a {@link Script} piece by piece. Outputs may contain any bytes. Used by one
 * thread at a time.
 *
 * <p>First one line for each process as it ends: {@code NONCE JOB STATUS [o][e][f]}, where o and e
 * stand for output and error output, and f for a full disk. Outputs follow as they are, each with
 * the nonce and a newline at its end: those of a step at once, those of questions behind the line
 * {@code NONCE data}. The last line is {@code NONCE done stay} or {@code bye}, or {@code NONCE
 * lost} if the outputs of the questions are gone. A step that is followed also sends {@code NONCE
 * live o|e HEX} while it runs.
 */
public final class ReplyParser {

  /** The output violates the protocol, or does not end. */
  public static final class ProtocolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    ProtocolException(String message) {
      super(message, null, false, false);
    }
  }

  private static final int MAX_LINE = 1 << 20;
  private static final long MAX_OUTPUT = 1L << 30;
  private static final int MAX_SIGNAL = 64;
  private static final int NOT_EXECUTABLE = 126;
  private static final int NOT_FOUND = 127;

  private static final Pattern STATUS = Pattern.compile("[0-9]{1,3}");

  /** The status of a step that timed out waiting. */
  private static final String LATE = "late";

  /** How a process ended: its status, and its outputs as far as they were received. */
  private record Ending(String status, boolean full, OutputBuffer out, OutputBuffer err) {}

  private final Script script;
  private final IntPredicate room;
  private final byte[] nonce;
  private final List<Ending> endings = new ArrayList<>();
  private final Deque<OutputBuffer> toCome = new ArrayDeque<>();
  private final Set<Integer> timedOut = new HashSet<>();
  private final List<Integer> unanswered = new ArrayList<>();
  private byte[] bytes = new byte[8192];
  private int start;
  private int end;
  private boolean inOutputs;
  private boolean inData;
  private boolean isComplete;
  private boolean outputsAreLost;
  private boolean shellExits;

  /**
   * @param room whether there is room for an output of so many bytes
   */
  public ReplyParser(Script script, IntPredicate room) {
    this.script = script;
    this.room = room;
    this.nonce = script.nonce().getBytes(StandardCharsets.US_ASCII);
  }

  /** Accepts the next piece. */
  public void accept(ByteBuffer piece) {
    int length = piece.remaining();
    if (end + length > bytes.length) {
      makeRoom(length);
    }
    piece.get(bytes, end, length);
    end += length;
    boolean more = true;
    while (more && !isComplete) {
      more = inOutputs ? nextOutput() : nextLine();
    }
  }

  private void makeRoom(int length) {
    int held = end - start;
    if (held > MAX_LINE) {
      throw protocolError(new String(bytes, start, MAX_LINE, StandardCharsets.ISO_8859_1));
    }
    byte[] target =
        held + length > bytes.length ? new byte[Math.max(bytes.length * 2, held + length)] : bytes;
    System.arraycopy(bytes, start, target, 0, held);
    bytes = target;
    end = held;
    start = 0;
  }

  private boolean nextOutput() {
    OutputBuffer output = toCome.element();
    int at = indexOfNonce();
    int until = at < 0 ? Math.max(start, end - nonce.length + 1) : at;
    output.add(bytes, start, until);
    start = until;
    if (output.total() > MAX_OUTPUT) {
      throw new ProtocolException("a command printed more than " + (MAX_OUTPUT >> 20) + " MiB");
    }
    int next = at + nonce.length;
    if (at < 0 || next == end) {
      return false;
    }
    if (bytes[next] == '\n') {
      toCome.remove();
      start = next + 1;
      inOutputs = !toCome.isEmpty();
      return true;
    }
    return nextLine();
  }

  private int indexOfNonce() {
    for (int i = start; i <= end - nonce.length; i++) {
      if (bytes[i] == nonce[0]
          && Arrays.equals(bytes, i, i + nonce.length, nonce, 0, nonce.length)) {
        return i;
      }
    }
    return -1;
  }

  private boolean nextLine() {
    int newline = start;
    while (newline < end && bytes[newline] != '\n') {
      newline++;
    }
    if (newline == end) {
      return false;
    }
    String line = new String(bytes, start, newline - start, StandardCharsets.ISO_8859_1);
    start = newline + 1;
    readLine(line);
    return true;
  }

  private void readLine(String line) {
    String[] words = line.split(" ", -1);
    if (!words[0].equals(script.nonce())) {
      throw protocolError(line);
    }
    if (!inData
        && words.length == 4
        && words[1].equals("live")
        && words[3].length() % 2 == 0
        && words[3].chars().allMatch(HexFormat::isHexDigit)) {
      script.printed(
          endings.size(), words[2].equals("e"), Bytes.of(HexFormat.of().parseHex(words[3])));
    } else if (inData && words.length == 2 && words[1].equals("lost")) {
      isComplete = true;
      outputsAreLost = true;
    } else if (!inData && words.length == 2 && words[1].equals("data")) {
      inData = true;
      inOutputs = !toCome.isEmpty();
    } else if (!inData
        && words.length == 4
        && endings.size() < script.size()
        && words[1].equals(String.valueOf(endings.size()))
        && isStatus(words[2])) {
      Ending ending =
          new Ending(
              words[2], words[3].contains("f"), output(words[3], "o"), output(words[3], "e"));
      inOutputs = script.sendsOutputAtOnce(endings.size()) && !toCome.isEmpty();
      endings.add(ending);
    } else if (inData && words.length == 3 && words[1].equals("done") && allJobsRan()) {
      isComplete = true;
      shellExits = words[2].equals("bye");
    } else {
      throw protocolError(line);
    }
  }

  private boolean isStatus(String word) {
    return STATUS.matcher(word).matches()
        || (word.equals(LATE) && script.jobs().get(endings.size()) instanceof Job.StepJob);
  }

  private OutputBuffer output(String marks, String mark) {
    OutputBuffer output = new OutputBuffer(room);
    if (marks.contains(mark)) {
      toCome.add(output);
    }
    return output;
  }

  private boolean allJobsRan() {
    int ended = endings.size();
    boolean stopped =
        ended > 0
            && script.jobs().get(ended - 1) instanceof Job.StepJob
            && !endings.getLast().status().equals("0");
    return stopped || ended == script.size();
  }

  private static ProtocolException protocolError(String line) {
    return new ProtocolException(
        "the shell on the host answered out of step, with: "
            + line.substring(0, Math.min(200, line.length())));
  }

  /** Returns the number of ended processes; the next one is running. */
  public int endedJobs() {
    return endings.size();
  }

  /** Returns whether the reply is complete. */
  public boolean isComplete() {
    return isComplete;
  }

  /** Returns whether the shell exits after this reply. */
  public boolean shellExits() {
    return shellExits;
  }

  /** Records that a job was killed because of its timeout. */
  public void timedOut(int job) {
    timedOut.add(job);
  }

  /**
   * Returns the positions of the questions whose answer is missing because of others, as known
   * after {@link #reply}. They may be asked again.
   */
  public List<Integer> unanswered() {
    return List.copyOf(unanswered);
  }

  /**
   * Returns the reply as far as it was received.
   *
   * @param missing the result of a job whose end or output was not received
   */
  public Reply reply(IntFunction<Exec> missing) {
    List<Exec> steps = new ArrayList<>();
    @Nullable Exec[] answers = new @Nullable Exec[script.questions()];
    for (int job = 0; job < script.jobs().size(); job++) {
      boolean isReceived = isReceived(job);
      Exec exec = isReceived ? exec(job, endings.get(job)) : missing.apply(job);
      switch (script.jobs().get(job)) {
        case Job.StepJob _ -> {
          steps.add(exec);
          if (!exec.exitedWithZero()) {
            return new Reply(steps, List.of());
          }
        }
        case Job.QuestionJob question -> {
          question.places().forEach(place -> answers[place] = exec);
          boolean isOwnFault =
              script.sendsOutputAtOnce(job) ? job <= endings.size() : job == endings.size();
          if ((!isOwnFault && (!isReceived || endings.get(job).full()))
              || (!script.sendsOutputAtOnce(job) && PortableQuestion.isNeeded(exec))) {
            unanswered.addAll(question.places());
          }
        }
        case Job.MergedJob many -> {
          if (!AnswerSplitter.split(many, exec, answers) && !cannotRun(exec)) {
            many.places().forEach(unanswered::addAll);
          }
        }
      }
    }
    List<Exec> inOrder = new ArrayList<>();
    for (Exec answer : answers) {
      if (answer == null) {
        throw new IllegalStateException("A question has no process. This is a bug in plumb.");
      }
      inOrder.add(answer);
    }
    return new Reply(steps, inOrder);
  }

  private static boolean cannotRun(Exec exec) {
    return exec instanceof Exec.Exited exited
        && (exited.status() == NOT_EXECUTABLE || exited.status() == NOT_FOUND);
  }

  private boolean isReceived(int job) {
    if (job >= endings.size() || (outputsAreLost && !script.sendsOutputAtOnce(job))) {
      return false;
    }
    Ending ending = endings.get(job);
    return !toCome.contains(ending.out()) && !toCome.contains(ending.err());
  }

  private Exec exec(int job, Ending ending) {
    if (ending.status().equals(LATE)
        && script.jobs().get(job) instanceof Job.StepJob(var _, var timeout)) {
      return new Exec.TimedOut(timeout);
    }
    int status = Integer.parseInt(ending.status());
    // A command that succeeded just before it was killed has done its work.
    if (timedOut.contains(job) && status != 0) {
      return new Exec.TimedOut(script.timeout(job));
    }
    Exec end = ending(status, ending.out().bytes(), ending.err().bytes());
    if (ending.full()) {
      return new Exec.Unread(Optional.of(end), "the host has no space left for its output");
    }
    return ending.out().isWhole() && ending.err().isWhole()
        ? end
        : new Exec.Unread(
            Optional.of(end),
            "it printed %.1f MiB, which is too much to keep in memory"
                .formatted((ending.out().total() + ending.err().total()) / (double) (1 << 20)));
  }

  /** Converts a status as a shell reports it. */
  static Exec ending(int status, Bytes out, Bytes err) {
    // ksh reports 256 + n.
    int signal = status - (status > 256 ? 256 : 128);
    return signal > 0 && signal <= MAX_SIGNAL
        ? new Exec.Killed(signal, out, err)
        : new Exec.Exited(status, out, err);
  }
}
