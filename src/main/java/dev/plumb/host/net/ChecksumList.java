package dev.plumb.host.net;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The list of digests that a checksum names.
 *
 * @param answer the list or why there is none; empty if the checksum has its digits
 */
public record ChecksumList(Optional<Exec.Exited> answer) {

  public static final ChecksumList NONE = new ChecksumList(Optional.empty());

  private static final ShellScript FETCH =
      ShellScript.of(ChecksumList.class, "download-checksums.sh");

  /**
   * @param request gives a script the settings for a URL
   */
  public static Probe<ChecksumList> probe(
      Optional<Checksum> checksum, BiFunction<String, Command, Command> request) {
    return checksum
        .filter(Checksum::isListed)
        .map(list ->
            Probe.of(
                request.apply(list.digits(), FETCH.command()),
                answer -> Reading.of(new ChecksumList(Optional.of(answer)))))
        .orElse(Probe.constant(NONE));
  }

  /** Returns a checksum with its digits; nothing if the list lacks the file. */
  public Optional<Checksum> resolve(Checksum declared, String name) {
    return declared.isListed()
        ? answer.filter(Exec.Exited::succeeded).flatMap(list -> declared.inList(list.out(), name))
        : Optional.of(declared);
  }

  /** Returns why {@link #resolve} has found nothing. */
  public Diagnostic problem(String url, String name) {
    Exec.Exited list = answer.orElseThrow();
    return Diagnostic.error(
        "Checksum not found",
        list.succeeded()
            ? "%s has no digest of this kind for %s.".formatted(url, name)
            : "%s could not be downloaded:\n    %s".formatted(url, list.err().strip()));
  }
}
