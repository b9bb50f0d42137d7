package dev.plumb.protect.validate;

import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.protect.validate.ViewEntry.Edit;
import dev.plumb.protect.validate.ViewEntry.Gap;
import dev.plumb.protect.validate.ViewEntry.Source;
import dev.plumb.protect.validate.ViewEntry.Validator;
import dev.plumb.remote.Command;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A machine as the tasks of a check would leave it, with the validators that they ask for. These
 * run together at the end, each at its place among the changes. Any thread may call it.
 */
public final class FutureHost {

  private static final int MAX_BYTES = 16 << 20;
  private static final Pattern OF_SSHD =
      Pattern.compile("/etc/ssh/sshd_config(\\.d/[^/]+\\.conf)?");

  private final List<ViewEntry> entries = new ArrayList<>();
  private final Set<Integer> waiting = new TreeSet<>();
  private final Map<String, Validator> usual = new LinkedHashMap<>();
  private final List<ValidatorVerdict> withoutContent = new ArrayList<>();
  private final RestartedFiles restarted = new RestartedFiles();

  /** The files and trees of sshd whose content a task keeps, also if they are in sync. */
  private final Set<String> declared = new LinkedHashSet<>();

  /** The tasks whose commands are known. */
  private final Set<TaskInstance> commands = new HashSet<>();

  private HostSession session;
  private RunAs viewer = RunAs.LOGIN;
  private long bytes;
  private boolean hasEdits;

  public FutureHost(HostSession session) {
    this.session = session;
  }

  /** Notes how a task reaches the machine: the view becomes root only if a task does. */
  public synchronized void reachedBy(HostSession other, RunAs user) {
    if (user.equals(HostView.ROOT) || viewer.equals(RunAs.LOGIN)) {
      session = other;
      viewer = user.equals(HostView.ROOT) ? user : viewer;
    }
  }

  /** Notes the files of a task: the playbook may override one of its own on purpose. */
  public synchronized void declare(Footprint footprint) {
    for (PathUse use : footprint.paths()) {
      String path = use.path().value();
      boolean keepsContent =
          switch (use.access()) {
            case WRITES, EDITS, CREATES, LINK -> true;
            case NEEDS, READS, DIRECTORY, REMOVES, ADJUSTS, AFFECTS -> false;
          };
      if (keepsContent
          && (OF_SSHD.matcher(path).matches() || (use.tree() && path.startsWith("/etc/ssh")))) {
        declared.add(path);
      }
    }
  }

  /** Returns the usual validator with a title, if a pending file has it. */
  public synchronized Optional<Validator> usual(String title) {
    return Optional.ofNullable(usual.get(title));
  }

  /** Returns the titles that a check can give to the validators that a plan runs itself. */
  public static List<String> ownValidatorsOf(Source source, Impact impact) {
    List<String> titles = new ArrayList<>();
    for (Step step : impact.steps()) {
      if (step instanceof Step.Write write && write.validate().isPresent()) {
        titles.add(write.validate().get().toString().replace("%s", write.path().value()));
        titles.add("validate for " + write.path());
        titles.add("validate for \"" + source.name() + "\"");
      }
    }
    return titles;
  }

  /** Returns the titles of the validators that a plan would get. */
  public static Set<String> validatorsOf(Impact impact) {
    Set<String> titles = new LinkedHashSet<>();
    for (Step step : impact.steps()) {
      if (step instanceof Step.Write write && write.validate().isPresent()) {
        titles.add("validate for " + write.path());
      }
    }
    for (RemotePath path : impact.paths()) {
      KnownProgram.ALL.forEach(
          program -> program.subjectOf(path.value()).map(program::titleFor).ifPresent(titles::add));
    }
    return titles;
  }

  /**
   * Adds the changes of a call, and returns the numbers of its own validators.
   *
   * @param handlers those that it notifies
   */
  public synchronized Set<Integer> add(
      Source source,
      ModuleCall<?, ?> call,
      Impact impact,
      boolean isCertain,
      List<TaskInstance> handlers) {
    restarted.addCall(source, impact);
    PlanEntries plan = new PlanEntries(source, call, impact);
    Set<Integer> own = new TreeSet<>();
    Optional<String> missing = Optional.empty();
    for (ViewEntry entry : isCertain ? plan.certain(session.pendingChanges()) : plan.unknown()) {
      switch (entry) {
        case Validator validator -> {
          if (fits(validator.file().orElseThrow())) {
            own.add(
                add(
                    Validator.of(
                        source,
                        call.timeout()
                            .map(validator.command()::withTimeout)
                            .orElse(validator.command()),
                        validator.user(),
                        validator.file())));
          }
        }
        case Edit edit -> {
          boolean fits = fits(edit);
          hasEdits |= fits;
          missing = fits ? missing : Optional.of(edit.path().value());
          entries.add(fits ? edit : new Gap(source, Gap.Kind.FILE, edit.path().value()));
          addUsual(source, edit.path().value(), edit.operation() == ViewEntry.Operation.WRITE);
          if (edit.operation() != ViewEntry.Operation.DIRECTORY) {
            restarted.addFile(source, edit.path().value(), handlers);
          }
        }
        case Gap gap when gap.kind() == Gap.Kind.COMMAND && commands.contains(source.task()) -> {}
        case Gap gap -> {
          entries.add(gap);
          if (gap.kind() == Gap.Kind.FILE) {
            missing = missing.or(() -> Optional.of(gap.name()));
            restarted.addFile(source, gap.name(), handlers);
            addUsual(source, gap.name(), true);
          }
        }
      }
    }
    missing.ifPresent(path -> addWithoutContent(source, path));
    return own;
  }

  private void addWithoutContent(Source source, String file) {
    if (source.task().task().args() instanceof Value.Entries args
        && args.get("validate").isPresent()) {
      withoutContent.add(
          ValidatorVerdict.notValidated(
                  source,
                  "validate for " + file,
                  "the file is known only in an apply, or is too large for the view")
              .moot(true));
    }
  }

  private boolean fits(Edit edit) {
    boolean fits = bytes + edit.content().size() <= MAX_BYTES;
    bytes += fits ? edit.content().size() : 0;
    return fits;
  }

  private void addUsual(Source source, String path, boolean isWritten) {
    for (KnownProgram program : KnownProgram.ALL) {
      program
          .subjectOf(path)
          .map(subject -> program.validator(source, subject, List.of()))
          .ifPresent(validator -> {
            if (isWritten) {
              usual.put(validator.title(), validator);
            } else if (!program.isForOneFile()) {
              usual.putIfAbsent(validator.title(), validator);
            }
          });
    }
  }

  /** Gives the validator of sshd its arguments, which only the last task completes. */
  private Validator withFiles(Validator validator) {
    return validator.program().equals(Optional.of(KnownProgram.SSHD))
        ? KnownProgram.SSHD.validator(
            validator.source(),
            "",
            Stream.concat(Stream.of(String.join("\n", declared)), filesOfSshd().stream()).toList())
        : validator;
  }

  private List<String> filesOfSshd() {
    return entries.stream()
        .flatMap(entry ->
            entry instanceof Edit edit && edit.operation() == ViewEntry.Operation.WRITE
                ? Stream.of(edit.path().value())
                : Stream.empty())
        .filter(OF_SSHD.asMatchPredicate())
        .distinct()
        .toList();
  }

  /** Adds a validator after the changes so far, and returns its number. */
  public synchronized int add(Validator validator) {
    waiting.add(entries.size());
    entries.add(validator);
    return entries.size() - 1;
  }

  /** Adds a task of which only the words of its command or arguments are known. */
  public synchronized void addUnplanned(Source source, List<String> words) {
    restarted.addCommand(source, words);
    commands.add(source.task());
    for (Gap gap : PlanEntries.unplanned(source, words)) {
      entries.add(gap);
      if (gap.kind() == Gap.Kind.FILE
          && !source.task().task().has(ModuleTrait.TAKES_COMMAND_LINE)) {
        addUsual(source, gap.name(), true);
        if (OF_SSHD.matcher(gap.name()).matches()) {
          declared.add(gap.name());
        }
      }
    }
    addWithoutContent(source, "\"" + source.name() + "\"");
  }

  /** Adds a command that reports no change. Any other than these may still make one. */
  public synchronized void addUnchanging(Source source, Command command) {
    if (ServiceControl.of(command.words()).isPresent()) {
      commands.add(source.task());
      entries.addAll(PlanEntries.unplanned(source, command.words()));
    } else if (KnownProgram.runBy(command).isPresent()
        && command.words().stream().noneMatch(word -> word.matches("(?s).*[;&|\\n].*"))) {
      commands.add(source.task());
    }
  }

  /** Returns whether the view can show more of a query than the host does. */
  public synchronized boolean canAnswer(Validator query) {
    return hasEdits && !Judgement.asksLiveState(query);
  }

  /** Returns whether a query is the validator of a program with pending files. */
  public synchronized boolean affects(Validator query) {
    return usual.values().stream().anyMatch(each -> each.program().equals(query.program()));
  }

  /** Runs some validators before the end, because later tasks depend on them. */
  public synchronized List<ValidatorVerdict> runNow(Set<Integer> numbers) {
    waiting.removeAll(numbers);
    return List.copyOf(run(numbers, true).values());
  }

  /**
   * Runs the remaining validators, and the usual ones of the changed files.
   *
   * @param isComplete whether all tasks of a host were checked
   */
  public synchronized List<ValidatorVerdict> finish(Predicate<HostName> isComplete) {
    List<ValidatorVerdict> verdicts = new ArrayList<>(withoutContent);
    usual.replaceAll((_, validator) -> withFiles(validator));
    for (Validator validator : usual.values()) {
      if (isComplete.test(validator.source().host())) {
        add(validator);
      } else {
        verdicts.add(
            ValidatorVerdict.notValidated(
                validator.source(), validator.title(), "the check of the host ended early"));
      }
    }
    Set<Object> rejected = new HashSet<>();
    run(waiting, false)
        .forEach((number, verdict) -> {
          Validator validator = (Validator) entries.get(number);
          List<Object> keys =
              verdict.result() == ValidationResult.Kind.FAILED
                  ? List.of(verdict.title(), List.of(validator.program(), verdict.source().task()))
                  : List.of();
          if (validator.subject().isEmpty()) {
            rejected.addAll(keys);
          }
          // The usual validator would only repeat a task's own.
          if (validator.subject().isEmpty() || keys.stream().noneMatch(rejected::contains)) {
            verdicts.add(verdict);
          }
        });
    verdicts.addAll(restarted.without(this::hasValidator));
    return verdicts;
  }

  private boolean hasValidator(String path) {
    return KnownProgram.ALL.stream().anyMatch(program -> program.subjectOf(path).isPresent())
        || withoutContent.stream().anyMatch(verdict -> verdict.title().endsWith(" " + path))
        || entries.stream()
            .anyMatch(entry ->
                entry instanceof Validator validator
                    && (Judgement.reads(validator, path)
                        || validator
                            .file()
                            .filter(file -> file.path().value().equals(path))
                            .isPresent()));
  }

  /** Takes back the changes of a call whose file was rejected. */
  public synchronized void discardFrom(int number) {
    entries.subList(number, entries.size()).clear();
  }

  private Map<Integer, ValidatorVerdict> run(Set<Integer> numbers, boolean comparesAtOnce) {
    if (numbers.isEmpty()) {
      return Map.of();
    }
    List<HostView> views =
        ask(entries, numbers, comparesAtOnce ? List.of(true, false) : List.of(true));
    HostView view = views.getFirst();
    Map<Integer, Judgement> judgements = new TreeMap<>();
    List<Gap> gaps = new ArrayList<>();
    for (int i = 0; i < entries.size(); i++) {
      if (entries.get(i) instanceof Gap gap) {
        gaps.add(gap);
      } else if (entries.get(i) instanceof Edit edit && view.lacking().contains(i)) {
        gaps.add(new Gap(edit.source(), Gap.Kind.FILE, edit.path().value()));
      } else if (numbers.contains(i)) {
        judgements.put(i, new Judgement(entries, i, List.copyOf(gaps), view));
      }
    }
    Set<Integer> rejected =
        judgements.entrySet().stream()
            .filter(each -> each.getValue().needsComparison())
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    HostView now =
        comparesAtOnce
            ? views.getLast()
            : rejected.isEmpty()
                ? HostView.failed("")
                : ask(entries, rejected, List.of(false)).getFirst();
    Map<Integer, ValidatorVerdict> verdicts = new TreeMap<>();
    judgements.forEach((number, judgement) -> verdicts.put(number, judgement.verdict(now)));
    return verdicts;
  }

  /**
   * @param pending for each view of the request, whether it has the pending changes
   */
  private List<HostView> ask(List<ViewEntry> all, Set<Integer> numbers, List<Boolean> pending) {
    Probe<List<HostView>> probe =
        Probe.all(
            pending.stream().map(each -> HostView.probe(all, numbers, each, viewer)).toList());
    try {
      return switch (session.queryNow(Cause.VALIDATION, viewer, probe)) {
        case Reading.Observed<List<HostView>>(var views) -> views;
        case Reading.Unreadable<List<HostView>>(String why) -> List.of(HostView.failed(why));
      };
    } catch (UnreachableException e) {
      return List.of(HostView.failed("the host cannot be reached: " + e.reason().summary()));
    }
  }

  /** Adds the removal of a path that no task of the playbook makes. */
  public synchronized void addRemoval(Source source, RemotePath path) {
    entries.add(new Edit(source, ViewEntry.Operation.REMOVE, path, List.of(), Bytes.EMPTY));
  }
}
