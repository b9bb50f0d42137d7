package dev.plumb.transport.shell;

import dev.plumb.remote.Command;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.remote.Request;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.TransportObserver;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One request as text for {@link ShellLoop}, and the payloads that follow on its standard input.
 *
 * <p>A step that fails ends the script. If payloads were still to come, the loop exits as well:
 * nothing would read them.
 *
 * <p>The outputs of questions are sent together at the end, which saves a process for each. A
 * question that is asked {@link #alone} cannot take others with it.
 */
public final class Script {

  /** The outputs that {@code begin} opened. A command can remove their directory. */
  private static final String OPENED = " >&5 2>&6";

  /** Sending less again is faster than storing it on the host. In bytes. */
  private static final int MIN_SHARED = 4096;

  /** The loop's directory may be in memory. */
  private static final int MAX_SHARED = 1 << 20;

  private static final ShellScript FOLLOW = ShellScript.of(Script.class, "follow.sh");

  private final String nonce;
  private final StringBuilder text = new StringBuilder();
  private final ScriptTexts texts = new ScriptTexts();
  private final List<Content> payloads = new ArrayList<>();
  private final List<Job> jobs = new ArrayList<>();
  private final Set<Sha256> shared = new HashSet<>();
  private final Set<Sha256> stored = new HashSet<>();
  private final Timeouts limits;
  private final int questions;
  private final Map<Integer, Step> followed = new HashMap<>();
  private TransportObserver observer = TransportObserver.NONE;
  private boolean alone;
  private int slowJobs;

  private Script(Request request, String nonce, Timeouts limits) {
    this.nonce = nonce;
    this.limits = limits;
    this.questions = request.questions().size();
    Set<Sha256> seen = new HashSet<>();
    for (Step step : request.steps()) {
      if (step instanceof Step.Write write
          && write.content().size() >= MIN_SHARED
          && write.content().size() <= MAX_SHARED
          && !seen.add(write.content().sha256())) {
        shared.add(write.content().sha256());
      }
    }
  }

  /**
   * Compiles a request.
   *
   * @param nonce unguessable hexadecimal digits that mark plumb's own output
   */
  public static Script of(Request request, String nonce, Timeouts limits) {
    return of(request, nonce, limits, TransportObserver.NONE);
  }

  /** Compiles a request whose observer may follow the output of steps. */
  public static Script of(
      Request request, String nonce, Timeouts limits, TransportObserver observer) {
    Script script = new Script(request, nonce, limits);
    script.observer = observer;
    if (request.steps().stream().anyMatch(Step.Lock.class::isInstance)) {
      script.text.append(LockScript.FUNCTION.text());
    }
    if (request.steps().stream().anyMatch(Step.Write.class::isInstance)) {
      script.text.append(WriteScript.FUNCTION.text());
    }
    List<Step> steps = request.steps();
    int toCome = (int) steps.stream().filter(Script::hasPayload).count();
    toCome += (int) request.questions().stream().filter(Script::hasInput).distinct().count();
    StagedWrites staged = StagedWrites.at(steps, 0, nonce, script.texts);
    for (int job = 0; job < steps.size(); job++) {
      Step step = steps.get(job);
      if (!staged.contains(job)) {
        staged = StagedWrites.at(steps, job, nonce, script.texts);
      }
      toCome -= hasPayload(step) ? 1 : 0;
      // A failed write may have left its content unread.
      boolean outOfStep = toCome > 0 || step instanceof Step.Write;
      script.add(step, staged, outOfStep ? "{ finish bye; exit; }" : "{ finish stay; return; }");
      script.text.append(staged.after(job));
    }
    boolean writesLarge =
        steps.stream()
            .anyMatch(step ->
                step instanceof Step.Write write
                    && write.content().size() >= PlacementFunctions.LARGE);
    if (writesLarge) {
      String name = PlacementFunctions.WRITTEN;
      script.text.append(name).append("=$_dir/written; export ").append(name).append('\n');
    }
    script.add(ConcurrentQuestions.of(QuestionMerger.merge(request.questions())));
    if (writesLarge) {
      script.text.append("rm -f \"$_dir/written\"; unset ");
      script.text.append(PlacementFunctions.WRITTEN).append('\n');
    }
    script.text.append("finish stay\n");
    return script;
  }

  /** Compiles questions that each have a separate process and send their outputs at once. */
  public static Script alone(List<Command> questions, String nonce, Timeouts limits) {
    Script script = new Script(Request.ask(RunAs.LOGIN, questions), nonce, limits);
    script.alone = true;
    for (int i = 0; i < questions.size(); i++) {
      script.add(QuestionMerger.single(PortableQuestion.of(questions.get(i)), List.of(i)));
    }
    script.text.append("finish stay\n");
    return script;
  }

  /**
   * Makes a shell of an earlier run look at the lock first, as a new shell does.
   *
   * @param late whether other shells have answered questions of this run before
   */
  public Script beginningRun(boolean late) {
    text.insert(0, "_late=" + (late ? "yes" : "") + "\n" + LockScript.SEEN.text());
    return this;
  }

  /** Returns the header line and the script, which are sent first. */
  public byte[] header() {
    byte[] body = Bytes.utf8(texts.definitions() + text).toArray();
    byte[] line = (nonce + " " + body.length + "\n").getBytes(StandardCharsets.US_ASCII);
    byte[] all = new byte[line.length + body.length];
    System.arraycopy(line, 0, all, 0, line.length);
    System.arraycopy(body, 0, all, line.length, body.length);
    return all;
  }

  /**
   * Returns what follows the header, in order: the exact bytes of each content, then a line {@code
   * ok}, or another line that explains why the content is not the promised one.
   */
  public List<Content> payloads() {
    return List.copyOf(payloads);
  }

  /** Returns the number of its processes. */
  public int size() {
    return jobs.size();
  }

  /** Returns the first of the jobs that a helper may run, which are the last ones. */
  public int firstSlowJob() {
    return jobs.size() - slowJobs;
  }

  /**
   * Returns the time of each question.
   *
   * @param ofJobs the time of each process, in nanoseconds
   */
  public List<Duration> timesOfQuestions(long[] ofJobs) {
    Duration[] times = new Duration[questions];
    for (int job = 0; job < jobs.size(); job++) {
      List<Integer> positions =
          switch (jobs.get(job)) {
            case Job.StepJob _ -> List.of();
            case Job.QuestionJob question -> question.places();
            case Job.MergedJob merged -> {
              List<Integer> all = new ArrayList<>();
              merged.places().forEach(all::addAll);
              yield all;
            }
          };
      for (int position : positions) {
        times[position] = Duration.ofNanos(ofJobs[job] / positions.size());
      }
    }
    return List.of(times);
  }

  /** As {@link #timesOfQuestions}, for the steps, which are the first processes. */
  public List<Duration> timesOfSteps(long[] ofJobs) {
    List<Duration> times = new ArrayList<>();
    for (int job = 0; job < jobs.size() && jobs.get(job) instanceof Job.StepJob; job++) {
      times.add(Duration.ofNanos(ofJobs[job]));
    }
    return times;
  }

  /** Returns the timeout of a job. */
  public Duration timeout(int job) {
    return jobs.get(job).limit();
  }

  String nonce() {
    return nonce;
  }

  List<Job> jobs() {
    return jobs;
  }

  int questions() {
    return questions;
  }

  /** Returns whether the outputs of a job follow its status. */
  boolean sendsOutputAtOnce(int job) {
    return alone || jobs.get(job) instanceof Job.StepJob;
  }

  private void add(Step step, StagedWrites staged, String otherwise) {
    int job = jobs.size();
    switch (step) {
      case Step.Run(Command command) -> {
        if (observer.follows(step)) {
          text.append(followed.isEmpty() ? FOLLOW.text() : "");
          followed.put(job, step);
        }
        text.append(process(job, command, command.words(), true));
        Duration limit = command.timeout().orElse(limits.step());
        jobs.add(new Job.StepJob(limit, limit));
      }
      case Step.Write write -> {
        String input = hasPayload(write) ? send(write.content()) : " </dev/null";
        text.append("begin ").append(job).append("; ");
        text.append(
                staged.contains(job)
                    ? staged.call(job)
                    : WriteScript.call(job, write, nonce, texts))
            .append(redirections(job, true))
            .append(input);
        text.append("; sent ").append(job).append(" $?");
        // A slow connection must not abort a large file: 50 kB/s are enough.
        Duration limit = limits.step().plusSeconds(write.content().size() / 50_000);
        jobs.add(new Job.StepJob(limit, limit));
      }
      case Step.Pipe _, Step.Save _, Step.Ask _ ->
          throw new IllegalArgumentException("must not be part of a request: " + step);
      case Step.Await(Command until, Duration atMost, Duration every, Duration delay) -> {
        text.append("_deadline=$(( $(date +%s) + ").append(seconds(atMost)).append(" )); ");
        text.append(storeInput(job, until));
        if (delay.isPositive()) {
          text.append("sleep ").append(decimal(delay)).append("; ");
        }
        text.append("while :; do begin ").append(job).append("; ");
        text.append(body(job, until, until.words(), true));
        text.append("; _code=$?; [ $_code = 0 ] && break; ");
        text.append("[ $(date +%s) -ge $_deadline ] && { _code=late; break; }; ");
        text.append("sleep ").append(decimal(every)).append(" || sleep 1; done; ");
        text.append("sent ").append(job).append(" $_code");
        Duration limit =
            atMost.plus(until.timeout().orElse(limits.question())).plus(limits.grace());
        jobs.add(new Job.StepJob(limit, atMost));
      }
      case Step.Lock lock -> {
        text.append("begin ").append(job).append("; ");
        text.append(LockScript.call(lock)).append(OPENED);
        text.append("; sent ").append(job).append(" $?");
        jobs.add(new Job.StepJob(limits.question(), limits.question()));
      }
      case Step.Reconnect _ ->
          throw new IllegalArgumentException("must be steps over one connection");
    }
    text.append("; [ $_code = 0 ] || ").append(otherwise).append('\n');
  }

  /** Adds a file's content, once if several files have it. Returns the redirection to read it. */
  private String send(Content content) {
    if (shared.isEmpty() || !shared.contains(content.sha256())) {
      payloads.add(content);
      return "";
    }
    String file = "\"$_dir/" + content.sha256().hex() + "\"";
    if (stored.add(content.sha256())) {
      payloads.add(content);
      // Without space for it the step fails, and its task then runs by itself.
      text.append("ready; { take ").append(content.size());
      text.append(" && IFS= read -r _word && echo \"$_word\"; } >").append(file).append("; ");
    }
    return " <" + file;
  }

  private void add(ConcurrentQuestions all) {
    all.before().forEach(this::add);
    if (all.slow().isEmpty()) {
      return;
    }
    slowJobs = all.slow().size();
    int first = jobs.size() + all.meanwhile().size();
    List<String> bodies = new ArrayList<>();
    for (QuestionMerger.MergedQuestion process : all.slow()) {
      bodies.add(body(first + bodies.size(), process.command(), process.words(), false));
    }
    text.append(ConcurrentQuestions.start(first, bodies));
    all.meanwhile().forEach(this::add);
    for (QuestionMerger.MergedQuestion process : all.slow()) {
      add(process, "answer " + jobs.size() + "; ended " + jobs.size() + " $?");
    }
    // A helper that is still looking for a job must not find those of the next script.
    text.append("wait\n");
  }

  private void add(QuestionMerger.MergedQuestion process) {
    add(process, process(jobs.size(), process.command(), process.words(), alone));
  }

  private void add(QuestionMerger.MergedQuestion process, String line) {
    text.append(line).append('\n');
    Duration limit = process.command().timeout().orElse(limits.question());
    jobs.add(
        process.arguments().size() == 1
            ? new Job.QuestionJob(limit, process.places().getFirst())
            : new Job.MergedJob(limit, process.arguments(), process.places()));
  }

  private String process(int job, Command command, List<String> words, boolean atOnce) {
    return storeInput(job, command)
        + (atOnce ? "begin " + job + "; " : "")
        + (followed.containsKey(job) ? "follow " + job + "; " : "")
        + body(job, command, words, atOnce)
        + (followed.containsKey(job) ? "; unfollow" : "")
        + (atOnce ? "; sent " : "; ended ")
        + job
        + " $?";
  }

  private String storeInput(int job, Command command) {
    if (!hasInput(command)) {
      return "";
    }
    payloads.add(new Content.Inline(command.input()));
    return "input " + job + " " + command.input().size() + "; ";
  }

  private String body(int job, Command command, List<String> words, boolean atOnce) {
    String input = hasInput(command) ? "\"$_dir/" + job + ".i\"" : "/dev/null";
    return Subshell.text(command, words, texts::word) + " <" + input + redirections(job, atOnce);
  }

  /** A daemon that a command leaves behind must not keep the lock, which is descriptor 9. */
  private static String redirections(int job, boolean atOnce) {
    return atOnce
        ? OPENED + " 3<&- 4<&- 5>&- 6>&- 9>&-"
        : " >\"$_dir/" + job + ".o\" 2>\"$_dir/" + job + ".e\" 9>&-";
  }

  private static boolean hasPayload(Step step) {
    return switch (step) {
      case Step.Write write -> WriteScript.text(write).isEmpty();
      case Step.Run(Command command) -> hasInput(command);
      case Step.Await await -> hasInput(await.condition());
      case Step.Pipe _, Step.Save _, Step.Ask _, Step.Reconnect _, Step.Lock _ -> false;
    };
  }

  private static boolean hasInput(Command command) {
    return !command.input().equals(Bytes.EMPTY);
  }

  private static long seconds(Duration duration) {
    return duration.plusNanos(999_999_999).toSeconds();
  }

  private static String decimal(Duration every) {
    long millis = Math.max(50, every.toMillis());
    return millis / 1000 + "." + String.valueOf(1000 + millis % 1000).substring(1);
  }

  /** Passes on a piece of a running job's output. */
  void printed(int job, boolean isError, Bytes piece) {
    Optional.ofNullable(followed.get(job))
        .ifPresent(step -> observer.printed(step, isError, piece));
  }
}
