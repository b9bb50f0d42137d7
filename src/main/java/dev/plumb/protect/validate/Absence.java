package dev.plumb.protect.validate;

import dev.plumb.protect.validate.ViewEntry.Gap;
import dev.plumb.protect.validate.ViewEntry.Validator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Finds the pending change that may bring what a validator misses. Nobody knows what a package, a
 * command or a service makes, so each of them may bring any file, account or program.
 */
final class Absence {

  private static final Pattern MISSES =
      Pattern.compile(
          "(?i)no such|no accessible|not found|(not|n't) exist|no module|not executable|get(pw|gr)nam|(unknown|invalid|bad|find) (user|group|host|module)|(not|n't|unable to) resolve");

  /** A syntax error can quote a path too, so a path counts only in such a message. */
  private static final Pattern CANNOT_USE =
      Pattern.compile("(?i)cannot|can't|could ?n.t|unable to|failed|not a|missing");

  /** These need nothing but their arguments. Of another silent validator, nothing is known. */
  private static final Pattern PLAIN_TEST =
      Pattern.compile("(\\S*/)?([ef]?grep|test|cmp|false)( .*)?", Pattern.DOTALL);

  private final Validator validator;
  private final String output;
  private final List<String> absent;

  /**
   * @param absent the paths of the output that the view does not have
   */
  Absence(Validator validator, String output, List<String> absent) {
    this.validator = validator;
    this.output = output;
    this.absent = absent;
  }

  Optional<Gap> broughtBy(List<Gap> gaps) {
    return gaps.stream()
        .filter(this::declaresIt)
        .findFirst()
        .or(() ->
            gaps.reversed().stream()
                .filter(
                    gap -> gap.kind() == Gap.Kind.PACKAGE && output.strip().endsWith(": not found"))
                .findFirst())
        .or(() ->
            gaps.reversed().stream()
                .filter(gap -> missesSomething() && mayBringAnything(gap))
                .findFirst());
  }

  /** Returns the errors that are no absence, of a validator that goes on after an error. */
  List<String> otherErrors() {
    return output
        .lines()
        .filter(line -> validator.findsFault(line) && !MISSES.matcher(line).find())
        .toList();
  }

  private boolean missesSomething() {
    if (output.isEmpty()) {
      return !absent.isEmpty() || !PLAIN_TEST.matcher(validator.commandLine()).matches();
    }
    return MISSES.matcher(output).find()
        || (!absent.isEmpty()
            && (validator.program().isEmpty() || CANNOT_USE.matcher(output).find()));
  }

  private boolean mayBringAnything(Gap gap) {
    return switch (gap.kind()) {
      case PACKAGE, COMMAND -> true;
      // The validator's own service needs its files before it makes anything.
      case START -> !validator.units().contains(gap.name());
      case FILE, PLACE, ACCOUNT, RESOURCE -> false;
    };
  }

  private boolean declaresIt(Gap gap) {
    String name = gap.name();
    return switch (gap.kind()) {
      case FILE, PLACE ->
          (missesSomething() && absent.stream().anyMatch(path -> makes(name, path)))
              || isFileOfMessage(name);
      case ACCOUNT ->
          (missesSomething() && Judgement.names(evidence(), name))
              || (output.contains("Permission denied")
                  && validator.user().user().filter(user -> user.value().equals(name)).isPresent());
      case RESOURCE, PACKAGE, COMMAND, START -> false;
    };
  }

  private static boolean makes(String named, String path) {
    return named.equals("/")
        || (named + "/").startsWith(path + "/")
        || path.startsWith(named + "/");
  }

  /** The task may give an existing file the content or the mode that the validator misses. */
  private boolean isFileOfMessage(String path) {
    return Pattern.compile("(?<![\\w/.-])" + Pattern.quote(path) + "(?![\\w/-]|\\.\\w)")
        .matcher(evidence())
        .find();
  }

  /** A validator without a message has only its command and its file to show what it needs. */
  private String evidence() {
    return !output.isEmpty()
        ? output
        : validator.commandLine()
            + "\n"
            + validator.file().map(file -> file.content().utf8()).orElse("");
  }
}
