package dev.plumb.remote.ssh;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The options of one destination. Of several values for a keyword, the first one counts. */
public final class SshOptions {

  private static final Set<String> REPEATABLE = Set.of("identityfile", "certificatefile");

  private static final Pattern TIME = Pattern.compile("([0-9]+(?:\\.[0-9]+)?)([smhdw]?)");
  private static final int[] UNITS = {1, 60, 3600, 86_400, 604_800};

  private final Map<String, List<SshDirective>> found = new HashMap<>();
  private final List<Diagnostic> warnings = new ArrayList<>();

  /**
   * Adds an option unless an earlier one counts.
   *
   * @throws BadInputException if plumb does not support it
   */
  void add(SshDirective given) {
    String keyword = SshKeywords.current(given.keyword());
    SshDirective directive = new SshDirective(keyword, given.arguments(), given.place());
    // A jump host and a command exclude each other.
    boolean isSet =
        found.containsKey(keyword)
            || (keyword.equals("proxyjump") && found.containsKey("proxycommand"))
            || (keyword.equals("proxycommand") && found.containsKey("proxyjump"));
    if (isSet && !REPEATABLE.contains(keyword)) {
      return;
    }
    Optional<Diagnostic> problem = SshKeywords.problem(directive);
    if (problem.filter(Diagnostic::isError).isPresent()) {
      if (!isIgnored(keyword)) {
        throw new BadInputException(problem.get());
      }
    } else {
      problem.ifPresent(warnings::add);
    }
    List<SshDirective> all = found.computeIfAbsent(keyword, _ -> new ArrayList<>());
    if (all.stream().noneMatch(old -> old.arguments().equals(directive.arguments()))) {
      all.add(directive);
    }
  }

  void warn(Diagnostic warning) {
    warnings.add(warning);
  }

  /** Returns the options that also apply to jump hosts: {@code -F}. */
  public List<SshDirective> forJumpHosts() {
    return all(SshArguments.CONFIG_FILE);
  }

  private boolean isIgnored(String keyword) {
    return words("ignoreunknown").stream()
        .anyMatch(patterns -> SshPatterns.matchesList(keyword, patterns.toLowerCase(Locale.ROOT)));
  }

  /** Options that plumb ignores although they have an effect in ssh. */
  public List<Diagnostic> warnings() {
    return warnings;
  }

  /** Returns all values of a keyword. */
  public List<SshDirective> all(String keyword) {
    return found.getOrDefault(keyword, List.of());
  }

  public Optional<SshDirective> first(String keyword) {
    return all(keyword).stream().findFirst();
  }

  /** Returns the first value of a keyword; a value of several words as they are. */
  public Optional<String> text(String keyword) {
    return first(keyword).map(SshDirective::value);
  }

  /** Returns the words of the first value of a keyword. */
  public List<String> words(String keyword) {
    return first(keyword).map(SshDirective::arguments).orElse(List.of());
  }

  /**
   * Returns whether a keyword is set to yes.
   *
   * @throws BadInputException if it is neither yes nor no
   */
  public boolean flag(String keyword, boolean byDefault) {
    return first(keyword)
        .map(directive ->
            switch (directive.value().toLowerCase(Locale.ROOT)) {
              case "yes", "true" -> true;
              case "no", "false" -> false;
              default -> throw invalid(directive, "yes or no");
            })
        .orElse(byDefault);
  }

  /**
   * Returns a number.
   *
   * @throws BadInputException if the value is not a number from 0 to {@code most}
   */
  public Optional<Integer> number(String keyword, int most) {
    return first(keyword)
        .filter(directive -> !directive.value().equals("none"))
        .map(directive -> {
          String text = directive.value();
          if (!text.matches("[0-9]{1,9}") || Integer.parseInt(text) > most) {
            throw invalid(directive, "a number from 0 to " + most);
          }
          return Integer.parseInt(text);
        });
  }

  /**
   * Returns a time in seconds, which can be written as {@code 90} or {@code 1m30s}.
   *
   * @throws BadInputException if the value has another form
   */
  public Optional<Integer> seconds(String keyword) {
    return first(keyword)
        .filter(directive -> !directive.value().equals("none"))
        .map(directive -> {
          String text = directive.value().toLowerCase(Locale.ROOT);
          Matcher part = TIME.matcher(text);
          double sum = 0;
          int end = 0;
          while (end < text.length() && part.region(end, text.length()).lookingAt()) {
            sum += Double.parseDouble(part.group(1)) * UNITS["smhdw".indexOf(part.group(2))];
            end = part.end();
          }
          if (end == 0 || end < text.length() || sum > Integer.MAX_VALUE) {
            throw invalid(directive, "a time such as 30 or 1m30s");
          }
          return (int) sum;
        });
  }

  /** Returns the problem that a value is not what a keyword needs. */
  public static BadInputException invalid(SshDirective directive, String expected) {
    return SshDirective.invalid(
        directive.place(),
        "The value of \"%s\" must be %s, but is \"%s\"."
            .formatted(directive.keyword(), expected, String.join(" ", directive.arguments())));
  }
}
