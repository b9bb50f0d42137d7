package dev.plumb.protect.validate;

import dev.plumb.engine.event.ValidationResult;
import dev.plumb.protect.validate.ViewEntry.Edit;
import dev.plumb.protect.validate.ViewEntry.Gap;
import dev.plumb.protect.validate.ViewEntry.Source;
import dev.plumb.protect.validate.ViewEntry.Validator;
import dev.plumb.remote.Exec;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Decides what the result of one validator proves, given what its view lacks. */
final class Judgement {

  /** Such a file has no settings, so it cannot be the cause of an error that does not name it. */
  private static final Pattern KEY_MATERIAL =
      Pattern.compile(
          ".*(\\.(crt|cer|csr|key|pem|p12|pfx)|htpasswd|/(ssl|tls|certs|private))(/.*)?");

  /** Messages about what no view has. */
  private static final Pattern ISOLATION =
      Pattern.compile(
          "(?i)connection refused|(failed to|cannot|can't|could ?n.t|unable to) connect|no space left|read-only file system|cannot assign requested");

  /** Commands that ask a daemon or the kernel, for which nothing has changed. */
  private static final Pattern LIVE_STATE =
      Pattern.compile(
          "(^|[\\s;|&(]|bin/)(systemctl|service|journalctl|pgrep|pidof|ps|kill|ss|netstat|curl|wget|nc|socat|docker|podman|psql|mysql|redis-cli|mount|mountpoint|findmnt|df|sleep)(\\s|$)|/proc/|\\.sock(et)?\\b");

  private final int number;
  private final Validator validator;
  private final HostView view;
  private final List<ViewEntry> earlier;
  private final List<Gap> gaps;
  private final Optional<String> doubt;

  /** What may bring something that the validator misses. */
  private final Optional<Gap> provider;

  /** The errors beside that absence. */
  private final List<String> otherErrors;

  /**
   * @param gaps those before the validator
   */
  Judgement(List<ViewEntry> entries, int number, List<Gap> gaps, HostView view) {
    this.number = number;
    this.validator = (Validator) entries.get(number);
    this.view = view;
    this.earlier = entries.subList(0, number);
    this.gaps = gaps;
    Optional<Exec.Exited> result = Optional.ofNullable(view.results().get(number));
    Optional<Absence> absence =
        result
            .filter(each -> !each.succeeded())
            .map(each ->
                new Absence(
                    validator,
                    String.join("\n", validator.errors(each)),
                    view.absent().getOrDefault(number, List.of())));
    this.provider = absence.flatMap(each -> each.broughtBy(gaps));
    this.otherErrors = absence.map(Absence::otherErrors).orElse(List.of());
    this.doubt =
        provider
            .filter(_ -> otherErrors.isEmpty())
            .map(Gap::describe)
            .or(() -> result.flatMap(this::doubt));
  }

  static boolean asksLiveState(Validator validator) {
    return validator.subject().isEmpty() && LIVE_STATE.matcher(validator.commandLine()).find();
  }

  /** Returns whether a validator is known to read a path. */
  static boolean reads(Validator validator, String path) {
    return validator
            .program()
            .flatMap(program -> program.subjectOf(path))
            .filter(subject -> validator.subject().orElse(subject).equals(subject))
            .isPresent()
        || (validator.subject().isEmpty() && names(validator.commandLine(), path));
  }

  /** Returns whether a text has a path, one below it, or a name as a whole word. */
  static boolean names(String text, String name) {
    return text.contains(name)
        && Pattern.compile("(?<![\\w/.-])" + Pattern.quote(name) + "(?![\\w-]|\\.\\w)")
            .matcher(text)
            .find();
  }

  /**
   * @param now the same view without the pending changes
   */
  ValidatorVerdict verdict(HostView now) {
    Exec.Exited result = view.results().get(number);
    if (result == null) {
      return notValidated(
          view.lacking().contains(number)
              ? "the view cannot hold its file, or cannot run it as " + validator.user()
              : view.problem(),
          List.of());
    }
    List<String> errors = validator.errors(result);
    boolean rejects = !result.succeeded() || !errors.isEmpty();
    if (doubt.isPresent()) {
      // Of a program that is missing, the message is the reason.
      return notValidated(
              doubt.get(), doubt.get().equals(String.join("\n", errors)) ? List.of() : errors)
          .moot(
              !rejects
                  || result.status() == 127
                  || (provider.isPresent() && otherErrors.isEmpty()));
    }
    Exec.Exited before = now.results().get(number);
    if (provider.isPresent() && before != null && covers(validator.errors(before), otherErrors)) {
      return notValidated(provider.get().describe(), errors).moot(true);
    }
    Optional<Exec.Exited> answer =
        Optional.of(result).filter(_ -> before != null && isCertain(result, before));
    if (!rejects) {
      return new ValidatorVerdict(
          validator.source(),
          validator.title(),
          ValidationResult.Kind.PASSED,
          "",
          List.of(),
          answer);
    }
    boolean isOld =
        before != null
            && (result.succeeded() || before.status() == result.status())
            && covers(validator.errors(before), errors);
    // An apply fails at a task's own validator, however old the error is.
    boolean stopsApply =
        validator.subject().isEmpty() && (validator.file().isPresent() || answer.isPresent());
    if (before == null && validator.file().isEmpty()) {
      return notValidated(now.problem(), errors);
    }
    return new ValidatorVerdict(
        culprit(String.join("\n", errors)),
        validator.title(),
        isOld && !stopsApply ? ValidationResult.Kind.EXISTING_ERROR : ValidationResult.Kind.FAILED,
        isOld ? "the host has this error already" : "the error is new",
        errors.isEmpty() ? List.of("(exit status " + result.status() + ", no output)") : errors,
        answer);
  }

  /** Returns whether the verdict depends on how the host is now. */
  boolean needsComparison() {
    Exec.Exited result = view.results().get(number);
    return result != null
        && (!result.succeeded() || !validator.errors(result).isEmpty())
        && doubt.isEmpty();
  }

  /** Returns whether other messages have each of some errors. */
  static boolean covers(List<String> others, List<String> errors) {
    return comparable(others).containsAll(comparable(errors));
  }

  /** Drops times, process IDs and line numbers, which differ for the same error. */
  private static Set<String> comparable(List<String> lines) {
    return lines.stream()
        .map(line -> line.replaceAll("^[\\d/:, .-]+|\\d+#\\d+|[\\[(]\\d+[\\])]|(:|line )\\d+", ""))
        .collect(Collectors.toSet());
  }

  /** Returns whether a query depends on the pending files, and on nothing that the view lacks. */
  private boolean isCertain(Exec.Exited result, Exec.Exited before) {
    return result.stdout().size() < HostView.OUTPUT_LIMIT
        && result.stderr().size() < HostView.OUTPUT_LIMIT
        && (validator.program().isPresent() || gaps.isEmpty())
        && (result.status() != before.status() || inputs().findAny().isPresent());
  }

  private Optional<String> doubt(Exec.Exited result) {
    String output = String.join("\n", validator.errors(result));
    boolean rejects = !result.succeeded() || !output.isEmpty();
    Optional<String> gap =
        gaps.stream().filter(each -> matters(each, rejects)).findFirst().map(Gap::describe);
    if (gap.isPresent()) {
      return gap;
    }
    if (result.status() == 124 || (result.status() > 128 && result.status() < 160)) {
      return Optional.of(
          "it was killed, filled the view, or took more than %d s"
              .formatted(HostView.limit(validator).toSeconds()));
    }
    if (result.status() == 127 || result.status() == 126) {
      return Optional.of(output.isEmpty() ? "the program is not installed" : output);
    }
    if (rejects && (ISOLATION.matcher(output).find() || asksLiveState(validator))) {
      return Optional.of("it may need a daemon, an address or more space than a check gives it");
    }
    return view.omitted().stream()
        .filter(point -> reads(validator, point) || (rejects && names(output, point)))
        .findFirst()
        .map(point -> "a check cannot show it the files in " + point);
  }

  /** Returns whether a gap can turn either verdict into the other. */
  private boolean matters(Gap gap, boolean rejects) {
    return switch (gap.kind()) {
      case FILE ->
          reads(validator, gap.name()) && !(rejects && KEY_MATERIAL.matcher(gap.name()).matches());
      case RESOURCE ->
          validator
              .program()
              .filter(program -> program.resources().matcher(gap.name()).find())
              .isPresent();
      case PLACE, ACCOUNT, PACKAGE, START, COMMAND -> false;
    };
  }

  private Stream<Edit> edits() {
    return earlier.reversed().stream().filter(Edit.class::isInstance).map(Edit.class::cast);
  }

  private Stream<Edit> inputs() {
    return edits().filter(edit -> reads(validator, edit.path().value()));
  }

  /** Returns the task whose file the output names, perhaps by a link with the same name. */
  private Source culprit(String output) {
    List<Edit> files =
        validator.subject().isEmpty()
            ? List.of()
            : inputs().filter(edit -> edit.operation() == ViewEntry.Operation.WRITE).toList();
    Source source =
        Stream.concat(
                files.stream().filter(edit -> names(output, edit.path().value())),
                files.stream().filter(edit -> output.contains("/" + edit.path().name())))
            .findFirst()
            .map(Edit::source)
            .orElse(validator.source());
    // A validator quotes the files of other tasks too.
    boolean hidden =
        source.hidden()
            || edits()
                .anyMatch(edit ->
                    edit.source().hidden()
                        && (reads(validator, edit.path().value())
                            || output.contains(edit.path().name())));
    return new Source(source.task(), source.name(), source.host(), hidden);
  }

  private ValidatorVerdict notValidated(String reason, List<String> output) {
    return new ValidatorVerdict(
        culprit(reason + "\n" + String.join("\n", output)),
        validator.title(),
        ValidationResult.Kind.NOT_VALIDATED,
        reason,
        output,
        Optional.empty());
  }
}
