package dev.plumb.builtin.system;

import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.value.UserName;

/** The argument {@code local} of users and groups: only the host's own files count. */
final class LocalAccounts {

  private static final String ONLY_IN_DIRECTORY =
      """
      # whether only a directory service has
      getent "$1" "$2" >/dev/null || exit 1
      while IFS=: read -r name _ || [ "$name" ]; do [ "$name" != "$2" ] || exit 1; done <"/etc/$1"
      """;

  private LocalAccounts() {}

  /**
   * Returns a probe that finds another state for a name that only a directory service has.
   *
   * @param database {@code passwd} or {@code group}
   */
  static <T> Probe<T> probe(Probe<T> account, String database, UserName name, T inDirectory) {
    return account.and(
        Probe.holds(Command.shell(ONLY_IN_DIRECTORY, database, name.value())),
        (found, isForeign) -> isForeign ? inDirectory : found);
  }

  /** useradd and groupadd refuse such a name. */
  static <T> Plan<T> cannotCreate(String kind, UserName name) {
    return Plan.failed(
        "Account is not local",
        "The %s %s comes from a directory service, and plumb cannot create a local one of the same name. Remove \"local: true\" to use it, or first create the local one with l%sadd of libuser."
            .formatted(kind, name, kind));
  }
}
