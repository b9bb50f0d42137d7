package dev.plumb.host.systemd;

import dev.plumb.diagnostic.LogHeading;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a daemon has logged about its present data since it last served.
 *
 * @param data a directory that is created with the data; earlier lines are about other data
 * @param served an extended regular expression for a line that shows that the data was read
 * @param damaged one for a line that shows that it cannot be read
 */
public record UnitJournal(UnitName unit, RemotePath data, String served, String damaged) {

  private static final ShellScript READ = ShellScript.of(UnitJournal.class, "journal-read.sh");
  private static final ShellScript WAIT =
      ShellScript.of(UnitJournal.class, "journal-wait.sh")
          .with("LOG_HEADING", LogHeading.END_OF_JOURNAL.text());

  /** The verdict, and the last lines without stack traces. */
  public record LastLines(boolean showsDamage, String lines) {
    public static final LastLines NONE = new LastLines(false, "");

    /** Returns the lines as the end of a message. */
    public String quoted() {
      return lines.isBlank()
          ? ""
          : "\n" + LogHeading.END_OF_JOURNAL.text() + "\n" + lines.indent(4).stripTrailing();
    }
  }

  /** A host without a journal has no evidence of damage. */
  public Probe<LastLines> probe() {
    Command read =
        READ.command(unit.value(), data.value())
            .withEnvironment(Map.of("SERVED", served, "DAMAGED", damaged));
    return Probe.of(
        read.concurrent(),
        ended ->
            ended.succeeded() || ended.status() == 3
                ? Reading.of(new LastLines(!ended.succeeded(), ended.out().strip()))
                : Probe.unreadable(read, ended));
  }

  /**
   * Returns a wait that fails with the journal and the advice.
   *
   * @param endsAtDamage whether it succeeds as soon as the data proves damaged, so that the next
   *     plan can replace it
   */
  public Step explaining(Step.Await wait, boolean endsAtDamage, String advice) {
    Command condition = wait.condition();
    Map<String, String> settings = new TreeMap<>(condition.environment());
    settings.putAll(Map.of("SERVED", served, "DAMAGED", endsAtDamage ? damaged : ""));
    // Not as arguments, which an error would print before the journal.
    settings.put(
        "CONDITION",
        condition.words().stream()
            .map(word -> "'" + word.replace("'", "'\\''") + "'")
            .collect(Collectors.joining(" ")));
    return new Step.Run(
        WAIT.command(unit.value(), data.value(), Long.toString(wait.timeout().toSeconds()))
            .withEnvironment(settings)
            .withInput(Bytes.utf8(advice + "\n"))
            .withTimeout(wait.timeout().plusMinutes(2)));
  }
}
