package dev.plumb.engine.task;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.effect.HostEffect;
import dev.plumb.engine.drift.DriftTracker;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Excuse;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.event.ResultCause;
import dev.plumb.engine.event.ResultScope;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.CallObserver;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.HiddenArguments;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.FileTextLoader;
import dev.plumb.engine.session.ShownFile;
import dev.plumb.engine.vars.ConnectionVars;
import dev.plumb.json.JsonWriter;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.remote.Target;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Publishes what happens as events. All output passes here, so secrets are masked and {@code
 * no_log} is enforced here. Any thread may call it; the sink is called by one at a time.
 */
public final class EventPublisher {

  public static final String HIDDEN = TaskResult.HIDDEN;
  private static final int MAX_LABEL_LENGTH = 80;
  private static final int MAX_SUBJECT_LENGTH = 200;
  private static final String DIGEST = "sha256:";

  private final EventSink sink;
  private final Clock clock;
  private final Redaction redaction;
  private final Redaction values;
  private final HiddenArguments hiddenArguments;
  private final EventMasking masking;
  private final boolean diffs;
  private final DiffLines diffLines;
  private final PlanGuard guard;
  private final CallObserver calls;
  private final DriftTracker applied;
  private volatile boolean isQuiet;

  public EventPublisher(
      EventSink sink,
      Clock clock,
      Redaction redaction,
      HiddenArguments hiddenArguments,
      boolean diffs,
      PlanGuard guard,
      CallObserver calls,
      DriftTracker applied) {
    this.calls = calls;
    this.sink = sink;
    this.clock = clock;
    this.redaction = redaction;
    this.values = redaction.withoutNames();
    this.hiddenArguments = hiddenArguments;
    this.masking = new EventMasking(redaction, hiddenArguments);
    this.diffs = diffs;
    this.diffLines = new DiffLines(values);
    this.guard = guard;
    this.applied = applied;
  }

  public synchronized void publish(Event event) {
    if (!isQuiet
        || event instanceof Event.Warned
        || (event instanceof Event.TaskEnded ended && ended.result().problem().isPresent())) {
      sink.accept(masking.event(event));
    }
  }

  /** Returns a publisher whose events nobody gets. */
  EventPublisher silent() {
    return new EventPublisher(
        _ -> {},
        clock,
        redaction,
        hiddenArguments,
        false,
        PlanGuard.NONE,
        CallObserver.NONE,
        applied);
  }

  /** Publishes only the problems of some work. */
  public void quietly(Runnable work) {
    isQuiet = true;
    try {
      work.run();
    } finally {
      isQuiet = false;
    }
  }

  public String withoutSecrets(String text) {
    return masking.withoutSecrets(text);
  }

  public String masked(String text) {
    return redaction.apply(text);
  }

  /** Masks the message of a program that may quote single words of a file. */
  public String maskedByWord(String text) {
    return masking.byWord(text);
  }

  /** Masks the log of a service, which may also quote the files of other tasks. */
  public String maskedLog(String log) {
    return masking.log(log);
  }

  public void warn(Diagnostic warning) {
    publish(new Event.Warned(warning));
  }

  /** Masks a secret in all later events. */
  public void mask(Secret secret) {
    redaction.register(secret);
  }

  public void publishBusy(HostName host, String doing) {
    publish(new Event.HostBusy(host, redaction.filter(doing)));
  }

  public TaskEvents taskEvents(
      TaskInstance instance, String task, HostRun host, List<IncludeItems.Label> includeItems) {
    instance.task().location().role().ifPresent(role -> redaction.registerName(role.name()));
    redaction.registerName(instance.task().location().place().source().name());
    return new TaskEvents(instance, task, host, includeItems, clock.instant());
  }

  /** The events of a task on a host. */
  public final class TaskEvents {

    private final TaskInstance instance;
    private final String task;
    private final HostRun host;
    private final Instant began;
    private Optional<List<Object>> declaration = Optional.empty();

    private Optional<ModuleCall<?, ?>> endingCall = Optional.empty();

    private Optional<ModuleCall<?, ?>> possibleCall = Optional.empty();

    private final List<IncludeItems.Label> includeItems;

    // What is known of an item that has no call, or no certain changes.
    private Optional<HostName> writtenDelegate = Optional.empty();
    private Optional<String> writtenSubject = Optional.empty();
    private List<Change> possibleChanges = List.of();
    private Optional<?> found = Optional.empty();
    private boolean followsCommand;

    /** What the diffs of the current item show, by {@link #key}. */
    private final Map<List<String>, List<ShownFile>> shownFiles = new HashMap<>();

    private Optional<ShowsLines.Hints> hints = Optional.empty();

    private TaskEvents(
        TaskInstance instance,
        String task,
        HostRun host,
        List<IncludeItems.Label> includeItems,
        Instant began) {
      this.includeItems = includeItems;

      this.instance = instance;
      this.task = task;
      this.host = host;
      this.began = began;
    }

    void changing() {
      publishBusy(host.name(), task);
    }

    /** Notes the files that the diffs of the next item show. */
    void show(List<FileTextLoader.Loaded> loaded, Optional<ShowsLines.Hints> ofCall) {
      hints = ofCall;
      for (FileTextLoader.Loaded each : loaded) {
        shownFiles.put(key(each.change()), each.files());
        for (ShownFile file : each.isTree() ? each.files() : List.<ShownFile>of()) {
          ShownFile read = file instanceof ShownFile.Private hidden ? hidden.texts() : file;
          if (read instanceof ShownFile.Texts(String name, Bytes before, Bytes after, _)) {
            guard.showsCopy(host.name(), values.apply(name), List.of(before, after));
          }
        }
      }
    }

    /** It stays when a change becomes the preview of an unknown result. */
    private static List<String> key(Change change) {
      return List.of(change.property(), change.after());
    }

    /** Notes the call that the next item makes if its unknown condition holds. */
    void mayCall(ModuleCall<?, ?> call) {
      possibleCall = Optional.of(call);
      guard.mayCall(host.name(), redaction.apply(task), call);
    }

    void probed(Object state) {
      found = Optional.of(state);
    }

    void followsCommand() {
      followsCommand = true;
    }

    void mayMake(List<Change> changes) {
      possibleChanges = changes;
    }

    /** Notes where and on what the next item acts, although it has no call. */
    void concerns(Optional<HostName> delegate, Optional<String> subject) {
      writtenDelegate = delegate;
      writtenSubject = subject;
    }

    void hasUnknownArguments() {
      guard.hasUnknownArguments(host.name(), redaction.apply(task));
    }

    /** Notes the item whose end is published next. */
    void declared(PreparedTask.Item item) {
      if (item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> call)) {
        declaration = Optional.of(call.declaration());
        endingCall = Optional.of(call);
      } else {
        declaration = Optional.empty();
      }
    }

    void itemEnded(Outcome outcome, Optional<String> item, boolean hidden) {
      publishEnd(
          result(outcome, hidden ? item.map(_ -> HIDDEN) : item, Excuse.NONE, hidden, false),
          true,
          outcome);
    }

    public void ended(Outcome outcome, Excuse excuse, boolean hidden) {
      publishEnd(result(outcome, Optional.empty(), excuse, hidden, true), false, outcome);
    }

    private void publishEnd(TaskResult result, boolean isItem, Outcome outcome) {
      found.ifPresent(state -> guard.found(result, state));
      followsCommand = false;
      guard.ended(instance, result, outcome.changes(), declaration);
      declaration = Optional.of(List.of());
      possibleCall = Optional.empty();
      mayMake(List.of());
      found = Optional.empty();
      concerns(Optional.empty(), Optional.empty());
      shownFiles.clear();
      endingCall.ifPresent(call ->
          calls.ended(new CallObserver.EndedCall(call, target(call), result, outcome.changes())));
      endingCall = Optional.empty();
      if (!isItem) {
        applied.forget(outcome.changes());
      }
      publish(new Event.TaskEnded(result, isItem));
    }

    private Optional<Target> target(ModuleCall<?, ?> call) {
      return call.delegate().isPresent() || ConnectionVars.leadElsewhere(instance.task())
          ? Optional.empty()
          : host.session().target();
    }

    private TaskResult result(
        Outcome outcome, Optional<String> item, Excuse excuse, boolean hidden, boolean ended) {
      return new TaskResult(
          masking.name(instance.play().name()),
          redaction.apply(task),
          instance.task().module(),
          host.name(),
          item.map(this::label),
          outcome.status(),
          instance.task().location().place(),
          duration(ended),
          outcome.status() == Status.OK
              ? List.of()
              : outcome.changes().stream().map(change -> difference(change, hidden)).toList(),
          message(outcome)
              .map(text -> hidesMessage(outcome, hidden) ? HIDDEN : maskedMessage(text, outcome)),
          outcome.problem().map(problem -> shown(problem, hidden)),
          excuse,
          instance.task().has(ModuleTrait.PRINTS_MESSAGE),
          instance.task().has(TaskFlag.PRINTS_RESULT) && !hidden
              ? ((Value.Entries) Value.map(outcome.result()).mapTexts(redaction::apply)).map()
              : Map.of(),
          instance.task().location().role().map(role -> redaction.apply(role.name())),
          instance.isHandler(),
          declared(outcome, hidden),
          scope(outcome, hidden),
          effects(outcome, hidden),
          cause(outcome, hidden));
    }

    private String label(String text) {
      return Redaction.withoutControls(values.head(text, MAX_LABEL_LENGTH));
    }

    private ResultScope scope(Outcome outcome, boolean hidden) {
      Optional<ModuleCall<?, ?>> call = endingCall.or(() -> possibleCall);
      boolean isHidden = hidden || call.filter(ModuleCall::noLog).isPresent();
      // Hosts that cannot be reached share an entry, whatever the task is about.
      boolean hasSubject =
          !isHidden && outcome.status() != Status.UNREACHABLE && outcome.status() != Status.LOCKED;
      return new ResultScope(
          call.map(ModuleCall::delegate)
              .orElse(writtenDelegate)
              .filter(other -> !other.equals(host.name())),
          includeItems.stream().map(item -> isHidden ? HIDDEN : label(item.forScripts())).toList(),
          includeItems.stream().map(item -> isHidden ? HIDDEN : label(item.name())).toList(),
          hasSubject
              ? call.map(TaskSubject::of).orElse(writtenSubject).map(this::subject)
              : Optional.empty());
    }

    /** Paths differ at their ends, so they are cut later than items. */
    private String subject(String text) {
      return Redaction.withoutControls(redaction.head(text, MAX_SUBJECT_LENGTH)).replace('\n', ' ');
    }

    private Optional<List<HostEffect>> effects(Outcome outcome, boolean hidden) {
      if (followsCommand && outcome.status() == Status.OK) {
        return endingCall.map(call -> removals(call, hidden)).filter(all -> !all.isEmpty());
      }
      boolean isUnknown = outcome.status() == Status.UNKNOWN;
      // The changes of a preview lack their former values.
      List<Change> changes = isUnknown ? possibleChanges : outcome.changes();
      if (isUnknown && declaration.isEmpty() && possibleCall.isEmpty()) {
        return StatesEffects.ofWritten(instance.task().args(), "what \"" + task + "\" names")
            .map(each -> List.of(shown(each, hidden)));
      }
      return endingCall
          .or(() -> possibleCall)
          .filter(_ -> isUnknown || outcome.status() == Status.CHANGED)
          .flatMap(call ->
              StatesEffects.of(call.spec(), call::footprint, changes, found)
                  .map(all ->
                      all.stream()
                          // changed_when can report a change that the module has not made.
                          .filter(_ -> isUnknown || !changes.isEmpty())
                          .map(each -> shown(each, hidden || call.noLog()))
                          .distinct()
                          .toList()));
    }

    private List<HostEffect> removals(ModuleCall<?, ?> call, boolean hidden) {
      return StatesEffects.of(call.spec(), call::footprint, List.of(), found).stream()
          .flatMap(List::stream)
          .filter(each -> each.kind() == HostEffect.Kind.REMOVE)
          .map(each -> shown(each, hidden || call.noLog()))
          .distinct()
          .toList();
    }

    private HostEffect shown(HostEffect effect, boolean hidden) {
      return hidden && !effect.object().isEmpty()
          ? new HostEffect(effect.kind(), "something " + HIDDEN, Optional.empty())
          : new HostEffect(
              effect.kind(), subject(effect.object()), effect.receiver().map(this::subject));
    }

    private Optional<ResultCause> cause(Outcome outcome, boolean hidden) {
      return outcome
          .cause()
          .or(() ->
              Optional.of(ResultCause.of(ResultCause.Kind.OTHER))
                  .filter(_ -> outcome.status() == Status.UNKNOWN))
          .map(cause -> hidden || outcome.status() != Status.UNKNOWN ? cause.withoutWords() : cause)
          .map(cause -> cause.masked(redaction::apply, text -> maskedMessage(text, outcome)));
    }

    /** Why a test has left a task out reveals none of its arguments. */
    private static boolean hidesMessage(Outcome outcome, boolean hidden) {
      return hidden
          && !outcome.cause().equals(Optional.of(ResultCause.of(ResultCause.Kind.LEFT_OUT)));
    }

    /**
     * A change may not name all that a reviewer approves, such as a command or a new user's groups.
     */
    private Optional<String> declared(Outcome outcome, boolean hidden) {
      boolean isChange = diffs && outcome.status() == Status.CHANGED;
      boolean hasDiff =
          isChange && outcome.changes().stream().anyMatch(each -> each.file().isPresent());
      return endingCall
          .or(() -> possibleCall)
          .filter(_ -> isChange || outcome.status() == Status.UNKNOWN)
          .map(call ->
              hidden || call.noLog() ? HIDDEN : DeclaredArguments.of(call, hasDiff, values));
    }

    /** A request that serves several tasks is charged to each by the time of its commands. */
    private Duration duration(boolean ended) {
      Duration time =
          Duration.between(began, clock.instant())
              .plus(host.session().meter().correction(instance, ended));
      return time.isNegative() ? Duration.ZERO : time;
    }

    /** A module's message for people is its result {@code msg}. */
    private Optional<String> message(Outcome outcome) {
      return outcome
          .message()
          .or(() -> Optional.ofNullable(outcome.result().get("msg")).map(JsonWriter::text));
    }

    /** A task can exist to print a credential, such as the command that joins a cluster. */
    private String maskedMessage(String text, Outcome outcome) {
      if (outcome.problem().isPresent()) {
        return masking.detail(text);
      }
      return instance.task().has(ModuleTrait.PRINTS_MESSAGE)
              || instance.task().has(TaskFlag.PRINTS_RESULT)
          ? redaction.apply(text)
          : redaction.filter(text);
    }

    private Diagnostic shown(Diagnostic problem, boolean hidden) {
      Place place = problem.place().known() ? problem.place() : instance.task().location().place();
      return new Diagnostic(
          problem.severity(),
          problem.summary(),
          hidden ? place.withoutText() : place,
          // Without the host, so that equal problems of many hosts are equal.
          "in task \"%s\", module %s".formatted(redaction.apply(task), instance.task().module()),
          hidden ? HIDDEN : masking.detail(problem.detail()));
    }

    private TaskResult.PropertyChange difference(Change change, boolean hidden) {
      boolean secret = !hidden && writesSecret(change);
      TaskResult.PropertyChange.Wording shown =
          words(hidden ? change : change.described(), hidden, secret);
      return new TaskResult.PropertyChange(
          shown.property(),
          shown.before(),
          shown.after(),
          hidden ? List.of() : lines(change),
          applied.origin(change),
          applied
              .lastApplied(change)
              .map(by -> by.map(text -> Redaction.withoutControls(redaction.apply(text)))),
          words(change, hidden, secret),
          applied.modified(change).map(Instant::toString),
          applied.isPrivate(change)
              || (hidden && change.file().isPresent() && applied.origin(change) == Origin.DRIFT));
    }

    private TaskResult.PropertyChange.Wording words(Change change, boolean hidden, boolean secret) {
      return new TaskResult.PropertyChange.Wording(
          values.filter(change.property()),
          hidden ? HIDDEN : value(change.before(), secret),
          hidden ? HIDDEN : value(change.after(), secret));
    }

    private boolean writesSecret(Change change) {
      return change.file().map(FileText::after).orElse(null) instanceof Content.Inline(var text)
          && redaction.hasSecret(text.utf8());
    }

    /** With the digest of a file, anybody could test guesses of a secret in it. */
    private String value(String text, boolean ofSecretFile) {
      return values.filter(ofSecretFile && text.startsWith(DIGEST) ? DIGEST + Secret.MASK : text);
    }

    private List<String> lines(Change change) {
      if (declaration.filter(List::isEmpty).isPresent()) {
        // The items of the loop have shown theirs.
        return List.of();
      }
      List<ShownFile> files;
      if (instance.task().inherited().options().diff().orElse(diffs)) {
        files = shownFiles.getOrDefault(key(change), ownFile(change));
      } else {
        files =
            diffs && change.file().isPresent()
                ? List.of(new ShownFile.NoLines("", "the task has diff: false"))
                : List.of();
      }
      return files.stream()
          .flatMap(file -> diffLines.of(file, hints, host.name()).stream())
          .toList();
    }

    /** Returns the file of a change that a module has reported itself, or a cluster has planned. */
    private static List<ShownFile> ownFile(Change change) {
      FileText file = change.file().orElse(null);
      return file != null
              && file.after() instanceof Content.Inline(var after)
              && file.before().orElse(Content.utf8("")) instanceof Content.Inline(var before)
          ? List.of(new ShownFile.Texts(file.path().value(), before, after, false))
          : List.of();
    }
  }

  /** Returns the time of the control machine. */
  LocalDateTime now() {
    return LocalDateTime.now(clock);
  }
}
