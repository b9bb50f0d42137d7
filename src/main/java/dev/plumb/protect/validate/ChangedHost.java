package dev.plumb.protect.validate;

import dev.plumb.engine.event.RoundTrip.Cause;
import dev.plumb.engine.event.ValidationResult.Kind;
import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.HostSession;
import dev.plumb.module.PathUse;
import dev.plumb.protect.validate.ViewEntry.Edit;
import dev.plumb.protect.validate.ViewEntry.Operation;
import dev.plumb.protect.validate.ViewEntry.Source;
import dev.plumb.protect.validate.ViewEntry.Validator;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.UnreachableException;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * A machine that a safe apply changes, with the usual validators that are due on its real files.
 * Any thread may call it.
 */
public final class ChangedHost {

  private static final ShellScript UNIT_STATE = ShellScript.of(ChangedHost.class, "unit-state.sh");
  private static final String IF_PACKAGED =
      "[ \"$(sh -c \"$1\" sh $2)\" = 'running as packaged' ] || exit 127; shift 2; exec \"$@\"";
  private static final String NEEDS_ROOT =
      "[ \"$(id -u)\" = 0 ] || { echo 'it needs root, and no task runs as root' >&2; exit 127; }; exec \"$@\"";

  /** A changed path that a usual validator reads. */
  public record ChangedFile(
      Validator validator, RemotePath path, PathUse.Access access, boolean isNew) {

    /** Returns whether it is the very unit or table that its validator is for. */
    private boolean isSubject() {
      return validator.program().orElseThrow().isForOneFile()
          && path.value().endsWith(validator.subject().orElseThrow());
    }
  }

  /** A validator whose files have changed since it last accepted them. */
  private static final class Due {
    private final List<ChangedFile> files = new ArrayList<>();

    /** Whether its service has read the files since. */
    private boolean isLoaded;

    private Validator validator() {
      return files.getLast().validator();
    }
  }

  /**
   * What the host answers for one validator.
   *
   * @param unit the output of {@code unit-state.sh}
   */
  private record Answer(Reading<Exec.Exited> result, String unit) {}

  private final Map<String, Due> due = new LinkedHashMap<>();

  /** By title: the result before the first change of its files, if there is one. */
  private final Map<String, Optional<Exec.Exited>> earlier = new HashMap<>();

  private HostSession session;
  private RunAs user = RunAs.LOGIN;

  public ChangedHost(HostSession session) {
    this.session = session;
  }

  /** Notes how a task reaches the machine: the validators become root only if a task does. */
  public synchronized void reachedBy(HostSession other, RunAs as) {
    if (as.equals(HostView.ROOT) || user.equals(RunAs.LOGIN)) {
      session = other;
      user = as.equals(HostView.ROOT) ? as : user;
    }
  }

  /**
   * Returns the files of a plan that have a usual validator.
   *
   * @param select returns the form in which a validator is due, if it is
   */
  public static List<ChangedFile> filesOf(
      Source source, Impact impact, Function<Validator, Optional<Validator>> select) {
    Map<RemotePath, PathUse.Access> paths = new LinkedHashMap<>();
    impact.footprint().paths().stream()
        .filter(use -> use.changes() && impact.paths().contains(use.path()))
        .forEach(use -> paths.put(use.path(), use.access()));
    for (Step step : impact.steps()) {
      if (step instanceof Step.Write write) {
        paths.put(write.path(), PathUse.Access.WRITES);
      }
    }
    List<ChangedFile> files = new ArrayList<>();
    paths.forEach((path, access) ->
        KnownProgram.validatorsOf(source, path.value())
            .flatMap(validator -> select.apply(validator).stream())
            .forEach(validator ->
                files.add(new ChangedFile(validator, path, access, impact.creates(path)))));
    return files;
  }

  /** Returns whether a call may be the first to change the files of one of some validators. */
  public synchronized boolean mayBeFirst(ModuleCall<?, ?> call, Predicate<String> titles) {
    return call.footprint().paths().stream()
        .filter(PathUse::changes)
        .flatMap(use -> KnownProgram.titlesOf(use.path().value()))
        .anyMatch(title -> titles.test(title) && !earlier.containsKey(title));
  }

  /** Finds the errors that the host has before the first change of a validator's files. */
  public synchronized void beforeChange(List<ChangedFile> files) {
    List<Validator> first = new ArrayList<>();
    for (ChangedFile file : files) {
      if (earlier.putIfAbsent(file.validator().title(), Optional.empty()) == null
          && !(file.isSubject() && (file.isNew() || !isWritten(file)))) {
        first.add(file.validator());
      }
    }
    List<Answer> answers = ask(first, Validator::command);
    for (int i = 0; i < first.size(); i++) {
      if (answers.get(i).result() instanceof Reading.Observed<Exec.Exited>(var result)) {
        earlier.put(first.get(i).title(), Optional.of(result));
      }
    }
  }

  private static boolean isWritten(ChangedFile file) {
    return file.access() != PathUse.Access.REMOVES && file.access() != PathUse.Access.LINK;
  }

  public synchronized void afterChange(
      ModuleCall<?, ?> call, Impact impact, List<ChangedFile> files) {
    for (ChangedFile file : files) {
      String title = file.validator().title();
      if (file.isSubject() && !isWritten(file)) {
        due.remove(title);
      } else if (isWritten(file)
          || due.containsKey(title)
          || !file.validator().program().orElseThrow().isForOneFile()) {
        Due open = due.computeIfAbsent(title, _ -> new Due());
        open.files.add(file);
        open.isLoaded = false;
      }
    }
    startedBy(call, impact, ServiceControl::loads).forEach(each -> each.isLoaded = true);
  }

  /** Returns the units that a plan starts, restarts or reloads. */
  public static List<String> unitsOf(ModuleCall<?, ?> call, Impact impact) {
    return ServiceControl.of(call, impact).map(ServiceControl::started).orElse(List.of());
  }

  private List<Due> startedBy(
      ModuleCall<?, ?> call, Impact impact, Predicate<ServiceControl> kind) {
    List<String> units =
        due.isEmpty()
            ? List.of()
            : ServiceControl.of(call, impact)
                .filter(kind)
                .map(ServiceControl::started)
                .orElse(List.of());
    return due.values().stream()
        .filter(each -> !Collections.disjoint(each.validator().units(), units))
        .toList();
  }

  /**
   * Runs the validators of the services that a plan restarts or reloads. A rejection counts only if
   * the plan would certainly fail at it too. Otherwise a later task may still repair the files.
   */
  public synchronized List<ValidatorVerdict> beforeLoad(ModuleCall<?, ?> call, Impact impact) {
    List<Due> loaded =
        startedBy(call, impact, ServiceControl::renews).stream()
            .filter(each -> each.validator().program().orElseThrow().failsItsRestart())
            .toList();
    List<Answer> answers =
        ask(loaded.stream().map(Due::validator).toList(), ChangedHost::ifPackaged);
    List<ValidatorVerdict> verdicts = new ArrayList<>();
    for (int i = 0; i < loaded.size(); i++) {
      ValidatorVerdict verdict = verdict(loaded.get(i), answers.get(i));
      if (verdict.result() != Kind.NOT_VALIDATED) {
        due.remove(verdict.title());
        verdicts.add(verdict);
      }
    }
    return verdicts;
  }

  /** A unit with other settings may read other files, or run as another user. */
  private static Command ifPackaged(Validator validator) {
    return Command.shell(
        IF_PACKAGED,
        Stream.concat(
                Stream.of(UNIT_STATE.text(), String.join(" ", validator.units())),
                validator.command().words().stream())
            .toArray(String[]::new));
  }

  public synchronized boolean hasDue() {
    return !due.isEmpty();
  }

  /** Runs the validators whose files the tasks of some hosts have changed last. */
  public synchronized List<ValidatorVerdict> finish(Predicate<HostName> isComplete) {
    List<Due> open =
        due.values().stream()
            .filter(each -> isComplete.test(each.validator().source().host()))
            .toList();
    due.values().removeAll(open);
    List<Answer> answers = ask(open.stream().map(Due::validator).toList(), Validator::command);
    List<ValidatorVerdict> verdicts = new ArrayList<>();
    for (int i = 0; i < open.size(); i++) {
      ValidatorVerdict verdict = verdict(open.get(i), answers.get(i));
      verdicts.add(
          verdict.result() == Kind.FAILED
              ? excused(open.get(i), answers.get(i), verdict)
              : verdict);
    }
    return verdicts;
  }

  private static ValidatorVerdict verdict(Due open, Answer answer) {
    Validator validator = open.validator();
    return switch (answer.result()) {
      case Reading.Unreadable<Exec.Exited>(String why) ->
          ValidatorVerdict.notValidated(culprit(open, ""), validator.title(), why);
      case Reading.Observed<Exec.Exited>(var result) -> {
        List<String> errors = validator.errors(result);
        String output = String.join("\n", errors);
        ValidatorVerdict rejection =
            new ValidatorVerdict(
                culprit(open, output),
                validator.title(),
                Kind.FAILED,
                "",
                errors,
                Optional.empty());
        if (result.status() == 126 || result.status() == 127) {
          yield ValidatorVerdict.notValidated(
              rejection.source(),
              validator.title(),
              output.isEmpty() ? "the program is not installed" : output);
        }
        yield !result.succeeded()
            ? rejection.with(Kind.FAILED, "they are on the host already")
            : errors.isEmpty()
                ? rejection.with(Kind.PASSED, "")
                : rejection.with(Kind.NOT_VALIDATED, "the program works with the files, but");
      }
    };
  }

  /**
   * Withdraws a rejection that the run has not caused, or that does not keep a host from working.
   */
  private ValidatorVerdict excused(Due open, Answer answer, ValidatorVerdict rejection) {
    Validator validator = open.validator();
    Predicate<Exec.Exited> hasIt =
        other ->
            !other.succeeded() && Judgement.covers(validator.errors(other), rejection.output());
    if (earlier.getOrDefault(validator.title(), Optional.empty()).filter(hasIt).isPresent()) {
      return rejection.with(Kind.EXISTING_ERROR, "the host had this error already");
    }
    if (open.isLoaded && answer.unit().startsWith("running")) {
      return rejection.with(Kind.NOT_VALIDATED, "the service has loaded its files and runs, but");
    }
    // systemd makes up an instance for a template, and reads no unit that is masked.
    if (validator.title().contains("@.")
        || (rejection.output().stream().allMatch(line -> line.endsWith(" is masked."))
            && !rejection.output().isEmpty())) {
      return rejection.with(Kind.NOT_VALIDATED, "systemd does not run the unit in this form");
    }
    return withoutNewFiles(open).filter(hasIt).isPresent()
        ? rejection.with(Kind.EXISTING_ERROR, "the host has this error without the new files too")
        : rejection;
  }

  /** A package that came after the first file may have brought the error. */
  private Optional<Exec.Exited> withoutNewFiles(Due open) {
    List<RemotePath> created =
        open.files.stream()
            .filter(file -> file.isNew() && file.access() != PathUse.Access.DIRECTORY)
            .map(ChangedFile::path)
            .toList();
    if (open.files.stream()
        .anyMatch(file ->
            file.isSubject()
                || (file.access() != PathUse.Access.DIRECTORY && !created.contains(file.path())))) {
      return Optional.empty();
    }
    Source source = open.validator().source();
    List<ViewEntry> entries = new ArrayList<>();
    created.forEach(
        path -> entries.add(new Edit(source, Operation.REMOVE, path, List.of(), Bytes.EMPTY)));
    entries.add(open.validator());
    return query(HostView.probe(entries, Set.of(created.size()), true, user))
            instanceof Reading.Observed<HostView>(var view)
        ? Optional.ofNullable(view.results().get(created.size()))
        : Optional.empty();
  }

  /** Returns the task whose file the output names, or else the last one. */
  private static Source culprit(Due open, String output) {
    List<ChangedFile> files = open.files.reversed();
    Source source =
        Stream.concat(
                files.stream().filter(file -> Judgement.names(output, file.path().value())),
                files.stream().filter(file -> output.contains("/" + file.path().name())))
            .filter(file -> file.access() != PathUse.Access.DIRECTORY)
            .findFirst()
            .orElse(files.getFirst())
            .validator()
            .source();
    return new Source(
        source.task(),
        source.name(),
        source.host(),
        files.stream().anyMatch(file -> file.validator().source().hidden()));
  }

  /** Runs validators in one request, each followed by a look at its service. */
  private List<Answer> ask(List<Validator> validators, Function<Validator, Command> commands) {
    if (validators.isEmpty()) {
      return List.of();
    }
    return switch (query(
        Probe.all(validators.stream().map(each -> probe(each, commands.apply(each))).toList()))) {
      case Reading.Observed<List<Answer>>(var answers) -> answers;
      case Reading.Unreadable<List<Answer>>(String why) ->
          Collections.nCopies(validators.size(), new Answer(Reading.unreadable(why), ""));
    };
  }

  private static Probe<Answer> probe(Validator validator, Command command) {
    Probe<Exec.Exited> run =
        Probe.of(
            Command.shell(NEEDS_ROOT, command.words().toArray(String[]::new))
                .inEnglish()
                .withTitle(validator.title())
                .withTimeout(HostView.limit(validator))
                .unshared(),
            Reading::of);
    // A validator that hangs must not take the results of the others with it.
    Probe<Reading<Exec.Exited>> own =
        new Probe<>(run.questions(), endings -> Reading.of(run.read(endings)));
    return own.and(
        Probe.of(
            UNIT_STATE.command(validator.units().toArray(String[]::new)).unshared(),
            state -> Reading.of(state.out().strip())),
        Answer::new);
  }

  private <T> Reading<T> query(Probe<T> probe) {
    try {
      return session.queryNow(Cause.VALIDATION, user, probe);
    } catch (UnreachableException e) {
      return Reading.unreadable("the host cannot be reached: " + e.reason().summary());
    }
  }
}
