package dev.plumb.builtin.selinux;

import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.function.Function;

/** What semanage lists of one kind of record: the question that sefcontext and seport share. */
sealed interface Semanage {

  /**
   * semanage answered.
   *
   * @param all the lines of all records that the task is about
   * @param local those of them that do not come with the policy
   */
  record Records(boolean enabled, List<String> all, List<String> local) implements Semanage {}

  /** semanage is not installed. */
  record Missing() implements Semanage {}

  String QUERY =
      """
      # semanage -l
      if [ -e /sys/fs/selinux/enforce ]; then echo enabled; else echo disabled; fi
      command -v semanage >/dev/null || exit 127
      all=$(semanage "$1" -l -n) || exit
      own=$(semanage "$1" -l -n -C) || exit
      printf '%s\\n' "$all" | grep -F -e "$2"
      echo local
      printf '%s\\n' "$own" | grep -F -e "$2"
      exit 0
      """;

  /**
   * Reads records.
   *
   * @param kind {@code fcontext} or {@code port}
   * @param text that each line must contain
   */
  static Probe<Semanage> probe(String kind, String text) {
    // The kinds of files are translated.
    return Probe.of(Command.shell(QUERY, kind, text).inEnglish(), Semanage::parse);
  }

  static Reading<Semanage> parse(Exec.Exited answer) {
    if (answer.status() == 127) {
      return Reading.of(new Missing());
    }
    List<String> lines = answer.out().lines().toList();
    int local = lines.lastIndexOf("local");
    return answer.succeeded() && local > 0
        ? Reading.of(
            new Records(
                lines.getFirst().equals("enabled"),
                lines.subList(1, local),
                lines.subList(local + 1, lines.size())))
        : Reading.unreadable("semanage could not be asked: " + answer.err().strip());
  }

  /**
   * Plans with the records.
   *
   * @param ignoreState whether to plan also if SELinux is disabled
   */
  default Plan<Semanage> plan(boolean ignoreState, Function<Records, Plan<Semanage>> planner) {
    return switch (this) {
      case Missing _ ->
          Plan.blocked(
              "semanage is not installed",
              "There is no program \"semanage\" on the host. Its package is named policycoreutils-python-utils, or policycoreutils-python.");
      case Records records when records.enabled() || ignoreState -> planner.apply(records);
      case Records _ ->
          Plan.failed(
              "SELinux is disabled",
              "SELinux is disabled on the host. To change its policy anyway, set:\n    ignore_selinux_state: true");
    };
  }
}
