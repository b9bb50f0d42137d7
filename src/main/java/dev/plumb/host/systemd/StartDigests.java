package dev.plumb.host.systemd;

import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.math.BigDecimal;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The files that still have the content with which a unit started. The unit itself writes the
 * output of sha256sum to {@code /run/UNIT.sha256}, so starts without plumb count too.
 *
 * @param written when it did, in seconds since 1970; 0 if it did not
 */
public record StartDigests(BigDecimal written, Set<String> unchanged) {

  private static final String COMPARE =
      """
      # compare the digests in
      [ -r "$1" ] || exit 0
      stat -c %.9Y -- "$1" || exit
      sha256sum -c -- "$1" || true
      """;

  /** systemd notes the time of a start after its first command, which a busy host runs first. */
  private static final BigDecimal HEAD_START_SECONDS = BigDecimal.valueOf(5);

  /** A file that cannot be compared is not among the unchanged ones, so its time decides. */
  public static Probe<StartDigests> probe(UnitName unit) {
    return Probe.output(Command.shell(COMPARE, "/run/" + unit.value() + ".sha256").inEnglish())
        .map(StartDigests::parse);
  }

  private static StartDigests parse(String output) {
    return new StartDigests(
        output
            .lines()
            .findFirst()
            .filter(line -> line.matches("\\d+(\\.\\d+)?"))
            .map(BigDecimal::new)
            .orElse(BigDecimal.ZERO),
        output
            .lines()
            .filter(line -> line.endsWith(": OK"))
            .map(line -> line.substring(0, line.lastIndexOf(':')))
            .collect(Collectors.toUnmodifiableSet()));
  }

  /** Returns whether the file is as at that start. The digests of an earlier one prove nothing. */
  public boolean isSameAsAt(BigDecimal start, RemotePath file) {
    return written.add(HEAD_START_SECONDS).compareTo(start) >= 0
        && unchanged.contains(file.value());
  }
}
