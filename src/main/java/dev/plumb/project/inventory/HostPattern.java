package dev.plumb.project.inventory;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.DidYouMean;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.value.BoundedRegex;
import dev.plumb.value.HostName;
import dev.plumb.value.PythonPattern;
import dev.plumb.value.Wildcards;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Finds the hosts that match a pattern. */
final class HostPattern {

  static final HostName LOCALHOST = new HostName("localhost");

  private static final Pattern SUBSCRIPT =
      Pattern.compile("(.+)\\[(-?\\d{1,9})(?:([:-])(-?\\d{1,9})?)?\\]");

  private static final Pattern REGEX_TERM = Pattern.compile("\\s*[!&]?~");

  /** Eight groups, or "::" in place of some: {@code a:b:c} are three hosts. */
  private static final Pattern IPV6 =
      Pattern.compile(
          "(?=.*::|(?:[^:]*:){7}|(?:[^:]*:){6}[0-9.]+$)\\s*[!&]?(?:[0-9A-Fa-f]{0,4}:){2,7}[0-9A-Fa-f:.]*(?:%\\w+)?\\s*");

  private final Inventory inventory;
  private final Place place;
  private final Optional<Consumer<Diagnostic>> warnings;

  /**
   * @param warnings receives what matches no host, and errors for certain mistakes; without it,
   *     both are thrown
   */
  HostPattern(Inventory inventory, Place place, Optional<Consumer<Diagnostic>> warnings) {
    this.inventory = inventory;
    this.place = place;
    this.warnings = warnings;
  }

  /**
   * As in Ansible, applies inclusions first, then intersections, then exclusions, regardless of
   * their order.
   */
  List<HostName> match(String pattern) {
    try {
      return matchTerms(pattern);
    } catch (BadInputException e) {
      throw new BadInputException(e.diagnostics().stream().map(it -> it.withPlace(place)).toList());
    } catch (StackOverflowError _) {
      throw new BadInputException("Invalid host pattern", place, "It is nested too deeply.");
    }
  }

  private List<HostName> matchTerms(String pattern) {
    Set<HostName> in = new LinkedHashSet<>();
    List<Set<HostName>> also = new ArrayList<>();
    Set<HostName> out = new LinkedHashSet<>();
    boolean anyIn = false;
    for (String term : terms(pattern)) {
      if (term.startsWith("!")) {
        out.addAll(matchTerm(term.substring(1), pattern, true));
      } else if (term.startsWith("&")) {
        also.add(matchTerm(term.substring(1), pattern, false));
      } else {
        anyIn = true;
        in.addAll(matchTerm(term, pattern, false));
      }
    }
    if (!anyIn && pattern.matches("(?s)\\s*([,:].*)?")) {
      report(
          Diagnostic.error(
              "Empty host pattern",
              place,
              "The pattern \"%s\" selects no host by name, perhaps because a variable is empty. Name hosts or groups, or write \"all\"."
                  .formatted(pattern)));
      return List.of();
    }
    if (!anyIn) {
      in.addAll(inventory.hosts());
    }
    also.forEach(in::retainAll);
    in.removeAll(out);
    if (in.isEmpty()) {
      report(Inventory.withoutHosts(pattern, place));
    }
    return List.copyOf(in);
  }

  /** Splits at commas, and at colons outside brackets and addresses. */
  private static List<String> terms(String pattern) {
    return split(pattern, ',')
        .flatMap(part -> IPV6.matcher(part).matches() ? Stream.of(part) : split(part, ':'))
        .map(String::strip)
        .filter(term -> !term.isEmpty())
        .toList();
  }

  private static Stream<String> split(String pattern, char separator) {
    List<String> terms = new ArrayList<>();
    StringBuilder term = new StringBuilder();
    int depth = 0;
    for (int i = 0; i < pattern.length(); i++) {
      char c = pattern.charAt(i);
      boolean regex = REGEX_TERM.matcher(term).lookingAt();
      depth += c == '[' || (regex && c == '(') ? 1 : c == ']' || (regex && c == ')') ? -1 : 0;
      if (c == separator && depth == 0) {
        terms.add(term.toString());
        term.setLength(0);
      } else {
        term.append(c);
      }
    }
    terms.add(term.toString());
    return terms.stream();
  }

  private Set<HostName> matchTerm(String term, String pattern, boolean excludes) {
    if (inventory.groups().containsKey(term)) {
      return new LinkedHashSet<>(inventory.groups().getOrDefault(term, List.of()));
    }
    // A retry file is a pattern with thousands of names.
    if (!term.equals(LOCALHOST.value())
        && HostName.isValid(term)
        && inventory.vars().containsKey(new HostName(term))) {
      return Set.of(new HostName(term));
    }
    if (term.startsWith("~")) {
      return matchingNames(regex(term.substring(1)));
    }
    if (term.equals(LOCALHOST.value()) || inventory.meansLocalhost(term)) {
      return Set.of(LOCALHOST);
    }
    Matcher subscript = SUBSCRIPT.matcher(term);
    if (subscript.matches()) {
      return slice(List.copyOf(matchTerm(subscript.group(1), pattern, excludes)), subscript);
    }
    if (!Wildcards.areIn(term)) {
      reportUnknown(term, pattern, excludes);
      return Set.of();
    }
    try {
      Pattern wildcards = Wildcards.compile(term);
      Predicate<String> matches = name -> BoundedRegex.matcher(wildcards, name).matches();
      if (excludes && term.matches("[\\w-]+\\*") && names().stream().noneMatch(matches)) {
        List<String> stems =
            names().stream().map(name -> name.replaceFirst("[-_]?[\\d.].*", "")).toList();
        Misspelling.of(term.replaceFirst("[-_]?\\*", ""), stems, false)
            .ifPresent(meant -> reportMisspelt(term, meant + "*", pattern));
      }
      return matchingNames(matches);
    } catch (PatternSyntaxException e) {
      throw new BadInputException(
          "Invalid host pattern",
          place,
          "\"%s\" is not a valid pattern: %s."
              .formatted(term, e.getDescription().toLowerCase(Locale.ROOT)));
    }
  }

  /** As in Ansible, a regular expression must match only the beginning of a name. */
  private Predicate<String> regex(String regex) {
    try {
      Pattern compiled = PythonPattern.compile(regex);
      return name -> BoundedRegex.matcher(compiled, name).lookingAt();
    } catch (PatternSyntaxException e) {
      throw new BadInputException(
          "Invalid host pattern",
          place,
          "\"~%s\" is not a regular expression: %s."
              .formatted(regex, e.getDescription().toLowerCase(Locale.ROOT)));
    }
  }

  private Set<HostName> matchingNames(Predicate<String> name) {
    Set<HostName> found = new LinkedHashSet<>();
    inventory
        .groups()
        .forEach((group, hosts) -> {
          if (name.test(group)) {
            found.addAll(hosts);
          }
        });
    inventory.hosts().stream().filter(host -> name.test(host.value())).forEach(found::add);
    return found;
  }

  /**
   * Applies {@code [n]} or {@code [from:to]}, both ends inclusive; negative numbers count from the
   * end.
   */
  private static Set<HostName> slice(List<HostName> hosts, Matcher subscript) {
    int size = hosts.size();
    int from = index(subscript.group(2), size);
    int to =
        subscript.group(3) == null
            ? from
            : subscript.group(4) == null ? size - 1 : index(subscript.group(4), size);
    Set<HostName> found = new LinkedHashSet<>();
    for (int i = Math.max(0, from); i <= to && i < size; i++) {
      found.add(hosts.get(i));
    }
    return found;
  }

  private static int index(String digits, int size) {
    int index = Integer.parseInt(digits);
    return index < 0 ? size + index : index;
  }

  private Set<String> names() {
    Set<String> known = new TreeSet<>(inventory.groups().keySet());
    inventory.hosts().forEach(host -> known.add(host.value()));
    return known;
  }

  private void reportUnknown(String term, String pattern, boolean excludes) {
    Set<String> known = names();
    Optional<String> meant =
        Misspelling.of(term, known, excludes)
            .filter(_ -> excludes || place.language() != Language.JINJA2);
    if (meant.isPresent()) {
      reportMisspelt(term, meant.get(), pattern);
      return;
    }
    String within = term.equals(pattern) ? "" : ", which the pattern \"" + pattern + "\" refers to";
    report(
        Diagnostic.warning(
                ProblemKind.NO_HOST_MATCHES.summary(),
                place,
                "The inventory has no host or group \"%s\"%s. Its groups are %s.%s"
                    .formatted(
                        term,
                        within,
                        String.join(", ", inventory.groups().keySet()),
                        DidYouMean.suggestion(term, known)))
            .withContext('"' + term + '"'));
  }

  private void reportMisspelt(String term, String meant, String pattern) {
    String line =
        pattern.replaceAll(
            "(?<![\\w.-])" + Pattern.quote(term) + "(?![\\w.-])", Matcher.quoteReplacement(meant));
    if (place.known() && !place.source().name().equals(SourceText.COMMAND_LINE)) {
      line = (line.matches("\\w.*") ? "hosts: %s" : "hosts: \"%s\"").formatted(line);
    }
    report(
        Diagnostic.error(
            ProblemKind.NO_HOST_MATCHES.summary(),
            place,
            "The inventory has no host or group \"%s\". If only other inventories have it, declare it as an empty group. Otherwise write:\n    %s"
                .formatted(term, line)));
  }

  private void report(Diagnostic problem) {
    String summary = problem.isError() ? problem.summary() : ProblemKind.NO_HOST_MATCHES.summary();
    warnings
        .orElseThrow(() -> new BadInputException(summary, place, problem.detail()))
        .accept(problem);
  }
}
