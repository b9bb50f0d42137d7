package dev.plumb.host.files;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.PlacementFunctions;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** A kind of digest that coreutils can take of a file. */
public enum DigestAlgorithm {
  MD5(32),
  SHA1(40),
  SHA224(56),
  SHA256(64),
  SHA384(96),
  SHA512(128);

  private final int digits;
  private final String script;
  private final String scriptForLarge;

  DigestAlgorithm(int digits) {
    this.digits = digits;
    // Reading a pipe or a device may never end. With a slash behind it, it is an error instead.
    this.script =
        """
        # %1$s
        other=
        for f; do [ -f "$f" ] || [ -d "$f" ] || [ ! -e "$f" ] || other=yes; done
        if [ "$other" ]; then
          for f; do
            [ -f "$f" ] || [ -d "$f" ] || [ ! -e "$f" ] || f=$f/
            set -- "$@" "$f"
            shift
          done
        fi
        exec %1$s --zero -- "$@"
        """
            .formatted(program());
    // Starting OpenSSL takes longer than starting coreutils, but its digests are several times as
    // fast. What was written a moment ago and has not changed since is not read again.
    this.scriptForLarge =
        script.replace(
            "exec ",
            """
            written() {
              [ "$WRITTEN" ] && [ %1$s = sha256 ] || return
              x=$(stat -L -c STATE -- "$1") && grep -F " $x" "$WRITTEN"
            }
            for f; do
              shift
              if [ -f "$f" ] && x=$( (written "$f" || openssl dgst -%1$s -r <"$f") 2>/dev/null); then
                printf '%%s  %%s\\0' "${x%%%% *}" "$f"
              else set -- "$@" "$f"; fi
            done
            [ $# = 0 ] || exec \
            """
                .replace("WRITTEN", PlacementFunctions.WRITTEN)
                .replace("STATE", PlacementFunctions.STATE.replace("%", "%%"))
                .formatted(name().toLowerCase(Locale.ROOT)));
  }

  public int digits() {
    return digits;
  }

  public String program() {
    return name().toLowerCase(Locale.ROOT) + "sum";
  }

  /** The digest in hexadecimal digits, empty when there is no file. */
  public Probe<Optional<String>> probe(RemotePath path) {
    return probe(path, 0);
  }

  /**
   * As {@link #probe(RemotePath)}.
   *
   * @param size the expected size in bytes
   */
  Probe<Optional<String>> probe(RemotePath path, long size) {
    return Probe.of(question(path, size), this::parse);
  }

  /** As {@link #probe(RemotePath)}; empty also for a file that the user may not read. */
  public Probe<Optional<String>> probeIfReadable(RemotePath path) {
    return probeIfReadable(path, 0);
  }

  /**
   * As {@link #probeIfReadable(RemotePath)}.
   *
   * @param size the expected size in bytes
   */
  public Probe<Optional<String>> probeIfReadable(RemotePath path, long size) {
    return Probe.of(
        question(path, size),
        sum ->
            // The shell has the same error for a program that may not be run.
            sum.err().startsWith(program() + ": ")
                    && FileErrors.failedWith(sum, "Permission denied")
                ? Reading.of(Optional.empty())
                : parse(sum));
  }

  /** Returns what tasks register of a file's content; nothing if the user may not read it. */
  public static Probe<Map<String, Value>> probeForResult(RemotePath path, long size) {
    // Hosts in FIPS mode have no MD5, and a large file is not worth reading again for it.
    Probe<Optional<String>> md5 =
        size < PlacementFunctions.LARGE
            ? Probe.of(
                MD5.question(path, size),
                sum ->
                    sum.err().startsWith("md5sum: ")
                        ? Reading.of(Optional.empty())
                        : MD5.parse(sum))
            : Probe.constant(Optional.empty());
    return SHA1.probeIfReadable(path, size)
        .and(
            md5,
            (sha1, md5sum) ->
                sha1.map(digits ->
                        Map.of(
                            "checksum",
                            Value.text(digits),
                            "md5sum",
                            md5sum.<Value>map(Value::text).orElse(Value.nothing())))
                    .orElse(Map.of()));
  }

  private Command question(RemotePath path, long size) {
    String program = size < PlacementFunctions.LARGE ? script : scriptForLarge;
    return Command.ofMergeable(List.of("/bin/sh", "-c", program, "sh"), path.value()).inEnglish();
  }

  Reading<Optional<String>> parse(Exec.Exited sum) {
    if (sum.succeeded() && sum.out().length() > digits) {
      return Reading.of(Optional.of(sum.out().substring(0, digits)));
    }
    String error = sum.err().strip();
    boolean nothingToSum =
        FileErrors.failedWith(
            sum,
            FileErrors.NO_ENTRY,
            FileErrors.NO_DIRECTORY,
            "Too many levels of symbolic links",
            "Is a directory");
    return nothingToSum
        ? Reading.of(Optional.empty())
        : Reading.unreadable("The file's digest could not be taken: " + error);
  }
}
