package dev.plumb.builtin.file.download;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.Optional;

/**
 * Whether a file without a checksum is what its URL holds. The host notes where each download is
 * from, so that the server is asked only after an edit of the URL.
 *
 * @param offered the SHA-256 digest of what the URL holds, if the server was asked
 */
record DownloadSource(Verdict verdict, Optional<String> offered) {

  enum Verdict {
    CURRENT,
    /** The file stays, but its note is missing or has another URL. */
    UNNOTED,
    /** The file is from another URL, and nothing could be fetched from this one. */
    UNANSWERED,
    /** The file is from another URL, and the task keeps it. */
    KEPT,
    OUTDATED
  }

  static final DownloadSource CURRENT = new DownloadSource(Verdict.CURRENT, Optional.empty());

  static final Duration LIMIT = Duration.ofMinutes(30);

  private static final ShellScript SOURCE =
      ShellScript.of(DownloadSource.class, "download-source.sh");
  private static final ShellScript NOTE = ShellScript.of(DownloadSource.class, "download-note.sh");

  static Probe<DownloadSource> probe(GetUrlSpec spec) {
    if (spec.digestAlgorithm().isPresent()) {
      return Probe.constant(CURRENT);
    }
    return Probe.output(
            spec.request(SOURCE.command(spec.dest().path().value(), spec.url().fileName()))
                .withTimeout(LIMIT))
        .map(DownloadSource::parse);
  }

  /** Reads the line that download-compare.sh prints. */
  static DownloadSource parse(String line) {
    String[] words = line.strip().split(" ", 2);
    return new DownloadSource(
        Verdict.valueOf(words[0]), words.length > 1 ? Optional.of(words[1]) : Optional.empty());
  }

  /** Returns the source as it is once a verdict has been dealt with. */
  DownloadSource without(Verdict settled) {
    return verdict == settled ? CURRENT : this;
  }

  /**
   * Returns the plan for a file that needs no change. Writing the note is none either: a check
   * calls the task ok, and an apply notifies no handler.
   */
  <T> Plan<T> keep(GetUrlSpec spec, RemotePath path) {
    if (verdict != Verdict.UNNOTED) {
      return Plan.inSync();
    }
    return new Plan.Waiting<>(
        new Step.Await(
            NOTE.command(path.value(), offered.orElse(""))
                .withEnvironment(spec.firstSource().environment(spec.dest().path())),
            LIMIT,
            Duration.ofSeconds(1)),
        Diagnostic.error(
            "Source of the file not noted",
            "The host did not compute the digest of %s in time. Apply again.".formatted(path)),
        true);
  }

  /** Returns whether a step has only written the note. */
  static boolean isNote(Exec step) {
    return step instanceof Exec.Exited exited && exited.out().strip().equals("noted");
  }
}
