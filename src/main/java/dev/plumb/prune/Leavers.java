package dev.plumb.prune;

import dev.plumb.module.Resource;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.KeepRule;
import dev.plumb.restore.Thing;
import dev.plumb.shell.ShellQuote;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** What goes with an account, so that one name removes a person. */
final class Leavers {

  private Leavers() {}

  /** Lets the memberships of each account that goes follow it, and its home leave the list. */
  static void settle(List<Candidate> all) {
    Set<String> accounts =
        all.stream()
            .filter(each -> each.goes() && isAccount(each))
            .map(each -> each.now().name())
            .collect(Collectors.toSet());
    all.replaceAll(each ->
        each.now().address().stream().limit(1).noneMatch(accounts::contains)
            ? each
            : switch (each.now().kind()) {
              case Thing.MEMBERSHIP -> each.without(KeepRule.ONLY_BY_NAME);
              case Thing.HOME -> each.keptBy(KeepRule.HOME_OF_REMOVED);
              default -> each;
            });
  }

  /**
   * Returns the command that removes the accounts which plumb has made, and which lack only their
   * names.
   */
  static Optional<String> command(Collection<List<Candidate>> found, Supplier<String> arguments) {
    // A name overrides each reason to keep its account, on all hosts.
    Map<String, Boolean> lacksOnlyName =
        found.stream()
            .flatMap(List::stream)
            .filter(each -> isAccount(each) && !each.now().isAbsent())
            .collect(
                Collectors.toMap(
                    each -> each.now().name(),
                    each ->
                        !each.isForeign()
                            && each.reasons().stream()
                                .distinct()
                                .toList()
                                .equals(List.of(KeepRule.ONLY_BY_NAME.because())),
                    Boolean::logicalAnd,
                    LinkedHashMap::new));
    String names =
        lacksOnlyName.entrySet().stream()
            .filter(Map.Entry::getValue)
            .map(each -> " --also " + ShellQuote.word("user " + each.getKey()))
            .collect(Collectors.joining());
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of("plumb apply " + arguments.get() + " --prune" + names);
  }

  private static boolean isAccount(Candidate found) {
    return found.now().kind().equals(Resource.USER);
  }
}
