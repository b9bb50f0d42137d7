package dev.plumb.host.files;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import java.util.List;
import java.util.Map;

/**
 * What the programs of GNU coreutils, uutils and BusyBox print about paths, in English. An exit
 * status or {@code test} does not distinguish a missing file from an I/O error; only this text
 * does.
 */
public final class FileErrors {

  /**
   * Shell functions for scripts: {@code exists PATH} ends with status 0 or 1. Anything else that
   * keeps it from looking, such as a directory that may not be searched, ends the script with
   * status 2 and the reason. A link exists even if its target does not. {@code is_file} is the same
   * for a path that a program will read: a pipe or a device, which may never end, ends the script.
   */
  public static final String EXISTS = ShellScript.of(FileErrors.class, "exists.sh").text();

  /** The text of ENOENT. */
  public static final String NO_ENTRY = "No such file or directory";

  /** The text of ENOTDIR. */
  public static final String NO_DIRECTORY = "Not a directory";

  /** The environment of stat. GNU and uutils share only this style for %N. */
  static final Map<String, String> OF_STAT =
      Command.of("true")
          .inEnglish()
          .withEnvironment(Map.of("QUOTING_STYLE", "shell-escape-always"))
          .environment();

  private FileErrors() {}

  /**
   * Whether the program failed only because nothing exists at the path. That is known only where
   * all directories on the way could be searched.
   */
  public static boolean isMissing(Exec.Exited ended) {
    return failedWith(ended, NO_ENTRY, NO_DIRECTORY);
  }

  /** Whether the program failed, and each of its errors has one of these texts of strerror(3). */
  public static boolean failedWith(Exec.Exited ended, String... reasons) {
    return !ended.succeeded() && !ended.err().isBlank() && reportsOnly(ended, reasons);
  }

  /** Whether each error of the program, if it reports any, has one of these texts. */
  public static boolean reportsOnly(Exec.Exited ended, String... reasons) {
    List<String> accepted = List.of(reasons);
    return ended.err().lines().allMatch(line -> accepted.contains(reason(line)));
  }

  private static String reason(String line) {
    // uutils append the number of the error, and their ls prints some errors as a Rust structure.
    int end = line.length();
    if (line.endsWith("\" }'")) {
      int from = line.lastIndexOf("message: \"");
      return from < 0 || from + 10 > end - 4 ? "" : line.substring(from + 10, end - 4);
    }
    int number = line.lastIndexOf(" (os error ");
    if (number >= 0 && line.substring(number).matches(" \\(os error \\d+\\)")) {
      end = number;
    }
    int colon = line.lastIndexOf(": ", end - 2);
    return colon < 0 ? "" : line.substring(colon + 2, end);
  }
}
