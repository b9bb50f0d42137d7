package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.TimeFormat;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;

/**
 * A time that module {@code file} sets.
 *
 * @param text {@code NOW}, {@code PRESERVE}, or a time in the time zone of the host
 */
record FileTime(String text) {

  static final FileTime NOW = new FileTime("NOW");
  static final FileTime PRESERVE = new FileTime("PRESERVE");

  private static final String DEFAULT_FORMAT = "%Y%m%d%H%M.%S";

  public static FileTime of(String text) {
    return new FileTime(text.matches("(?i)now|preserve") ? text.toUpperCase(Locale.ROOT) : text);
  }

  /** Returns the time, unless it is {@link #NOW} or {@link #PRESERVE}. */
  Optional<LocalDateTime> parse(Optional<String> format) {
    if (equals(NOW) || equals(PRESERVE)) {
      return Optional.empty();
    }
    String pattern = format.orElse(DEFAULT_FORMAT);
    try {
      return Optional.of(TimeFormat.parse(text, pattern).local());
    } catch (PyError | DateTimeException e) {
      throw new IllegalArgumentException(
          "must have now, preserve or a time in the format %s, but was given \"%s\""
              .formatted(pattern, text),
          e);
    }
  }

  /**
   * A desired time of a file.
   *
   * @param modification whether it is the time of the last modification, or else of the last access
   */
  record Fixed(boolean modification, LocalDateTime time) {

    private static final DateTimeFormatter FOR_DATE =
        DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm:ss");
    private static final DateTimeFormatter FOR_TOUCH =
        DateTimeFormatter.ofPattern("uuuuMMddHHmm.ss");

    /** Asks the host, which knows its time zone, for the seconds since 1970. */
    Probe<Long> probeSeconds() {
      return Probe.output("date", "-d", FOR_DATE.format(time), "+%s").map(Long::parseLong);
    }

    boolean isSet(FileEntry entry, long seconds) {
      return entry instanceof FileEntry.Present present && seconds == of(present);
    }

    /** Returns the entry's time of this kind. */
    long of(FileEntry.Present entry) {
      return modification ? entry.attributes().modified() : entry.attributes().accessed();
    }

    Change change(RemotePath path, boolean follow) {
      return Change.of(
          modification ? "modification time" : "access time",
          "different",
          FOR_DATE.format(time),
          FileCommands.touch(
              path, follow, (modification ? "-m" : "-a") + " -t " + FOR_TOUCH.format(time)));
    }
  }
}
