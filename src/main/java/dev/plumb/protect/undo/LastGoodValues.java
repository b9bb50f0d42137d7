package dev.plumb.protect.undo;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.drift.TaskUse;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.restore.RepeatedCommand;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.restore.Words;
import dev.plumb.shell.Restarts;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.HostName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The repeatable commands of earlier applies that have succeeded on a host, as they were rendered.
 * An undo repeats those, since the variables of its own run name the bad release. Thread-safe.
 *
 * <p>Each line of format 1 of a file in "values" has the format, the ID of a run, the command, and
 * digests of some things that the run has changed. After "=" comes a digest of what it has left.
 */
final class LastGoodValues {

  private static final String FORMAT = "plumb_values 1";
  private static final ShellScript SCRIPT = ShellScript.of(LastGoodValues.class, "good-values.sh");
  private static final int MAX_SUBJECTS = 30;

  /** Begins the key of a command that must not run with other values than those. */
  private static final String STRICT = "!";

  private record Entry(String run, RepeatedCommand command, List<String> subjects) {}

  private record Own(DriftTracker.Owner owner, HostName host, RepeatedCommand command) {}

  private final EngineRun run;
  private final Queue<Own> own = new ConcurrentLinkedQueue<>();
  private final Map<DriftTracker.Owner, List<Entry>> stored = new ConcurrentHashMap<>();

  LastGoodValues(EngineRun run) {
    this.run = run;
  }

  static boolean hasVariables(ModuleCall<?, ?> call) {
    Task task = call.instance().task();
    AtomicBoolean found = new AtomicBoolean();
    Stream.concat(Stream.of(task.args()), task.inherited().environment().stream())
        .forEach(value ->
            value.forEachScalar(each ->
                found.compareAndSet(false, task.language().hasInterpolation(each.toString()))));
    return found.get();
  }

  /** Returns what identifies a call in other runs; empty if it has no variables. */
  static String key(ModuleCall<?, ?> call) {
    TaskInstance task = call.instance();
    // The arguments of a restart only name its program, and a delegate's those of a host.
    boolean isStrict = !Restarts.isAllOf(call.commandLine());
    return !hasVariables(call) || call.delegate().isPresent()
        ? ""
        : (isStrict ? STRICT : "")
            + digest(
                Canonical.text(
                    List.of(
                        TaskUse.keys(task.task()).getLast(),
                        task.use(),
                        task.outerItems().toList(),
                        call.index())));
  }

  static boolean isStrict(String key) {
    return key.startsWith(STRICT);
  }

  private static String digest(String text) {
    return Bytes.utf8(text).sha256().hex().substring(0, 8);
  }

  private static String subject(String name, String state) {
    return digest(name) + "=" + (state.isEmpty() ? "" : digest(state));
  }

  void add(DriftTracker.Owner owner, HostName host, RepeatedCommand command) {
    if (!command.key().isEmpty()) {
      own.add(new Own(owner, host, command));
    }
  }

  /** Passes on the steps that store the commands of the hosts that have not failed. */
  void save(SavedRun saved, BiConsumer<DriftTracker.Owner, Step> steps) {
    Map<DriftTracker.Owner, List<String>> lines = new LinkedHashMap<>();
    for (Own each : own) {
      run.host(each.host())
          .filter(host ->
              !host.isFailed()
                  && !run.hasStopped(host.name())
                  && !run.shared().tasks().interruption().isRequested())
          .ifPresent(host -> {
            List<String> subjects =
                HostChanges.of(host).all.stream()
                    .filter(change ->
                        !change.isCommand && !change.isVoid && change.kind != TaskKind.REPEATABLE)
                    .flatMap(change ->
                        Stream.concat(
                                Stream.concat(
                                    change.left.keySet().stream(),
                                    change.paths.stream().map(use -> use.path().value())),
                                change.things.stream())
                            .map(name -> subject(name, change.left.getOrDefault(name, ""))))
                    .distinct()
                    .limit(MAX_SUBJECTS)
                    .toList();
            lines
                .computeIfAbsent(each.owner(), _ -> new ArrayList<>())
                .add(
                    Words.join(
                        FORMAT,
                        saved.id(),
                        each.command().transition().before().stored(),
                        Words.join(subjects)));
          });
    }
    lines.forEach((owner, all) ->
        steps.accept(
            owner,
            new Step.Run(SCRIPT.command(file(saved, owner), "add").withInput(Bytes.ofLines(all)))));
  }

  private static String file(SavedRun saved, DriftTracker.Owner owner) {
    return saved.project() + SavedRun.hostSuffix(owner.session());
  }

  /** Returns the command of a task in this run. */
  Optional<RepeatedCommand> ofThisRun(DriftTracker.Owner owner, String key) {
    return own.stream()
        .filter(each -> each.owner().equals(owner))
        .map(Own::command)
        .filter(each -> each.key().equals(key))
        .findFirst();
  }

  /**
   * Returns the last command of a task before a run. One playbook can serve several applications,
   * so the command must have followed a change of something that is restored now.
   */
  Optional<RepeatedCommand> before(
      SavedRun undone, DriftTracker.Owner owner, String key, List<RestoreCall> restored) {
    Set<String> subjects =
        restored.stream()
            .flatMap(call -> MadeChange.states(call.item()).entrySet().stream())
            .flatMap(each ->
                Stream.concat(
                    Stream.of(subject(each.getKey(), each.getValue())),
                    Stream.of(each.getKey())
                        .filter(name -> name.startsWith("/"))
                        .flatMap(PathHistory::parents)
                        .map(parent -> subject(parent, ""))))
            .collect(Collectors.toSet());
    List<Entry> earlier =
        read(undone, owner).stream()
            .filter(
                each -> each.command().key().equals(key) && each.run().compareTo(undone.id()) < 0)
            .toList();
    Set<Command> related =
        earlier.stream()
            .filter(each -> fits(each.subjects(), subjects))
            .map(each -> each.command().command())
            .collect(Collectors.toSet());
    return earlier.reversed().stream()
        .map(Entry::command)
        .filter(each -> related.contains(each.command()))
        .findFirst();
  }

  /** An apply that stored no values may have come between, and have left another release. */
  private static boolean fits(List<String> stored, Set<String> restored) {
    boolean shares = false;
    boolean differs = false;
    for (String left : stored) {
      String name = left.substring(0, left.indexOf('=') + 1);
      if (!left.equals(name) && restored.contains(left)) {
        return true;
      }
      boolean isRestored = restored.stream().anyMatch(each -> each.startsWith(name));
      shares |= isRestored;
      differs |= isRestored && !left.equals(name) && !restored.contains(name);
    }
    return shares && !differs;
  }

  /** What cannot be read is not known, so that its task stays pending. */
  private List<Entry> read(SavedRun undone, DriftTracker.Owner owner) {
    List<Entry> known = stored.get(owner);
    if (known != null) {
      return known;
    }
    List<Entry> entries = new ArrayList<>();
    Probe<String> probe = Probe.output(SCRIPT.command(file(undone, owner), "read").unshared());
    if (owner.session().queryNow(RoundTrip.Cause.LAST_APPLIED, owner.as(), probe)
        instanceof Reading.Observed<String>(String text)) {
      text.lines().forEach(line -> parse(line).ifPresent(entries::add));
    }
    stored.put(owner, entries);
    return entries;
  }

  private static Optional<Entry> parse(String line) {
    try {
      List<String> words = Words.split(line);
      Thing thing = Thing.read(words.get(2));
      return RepeatedCommand.of(new Restoration.OfThing(thing, thing))
          .filter(_ -> words.getFirst().equals(FORMAT))
          .map(command -> new Entry(words.get(1), command, Words.split(words.get(3))));
    } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
      return Optional.empty();
    }
  }
}
