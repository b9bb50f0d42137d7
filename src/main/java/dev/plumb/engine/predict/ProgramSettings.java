package dev.plumb.engine.predict;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Relates the programs of a query to the files in /etc that they read without being told. */
final class ProgramSettings {

  /** The first word of each command of a line for a shell. */
  private static final Pattern PROGRAM =
      Pattern.compile("(?:^|[|;&(`\\n])\\s*(?:sudo\\s+)?(?:\\S*/)?([a-z][a-z0-9]{2,})");

  private static final Pattern ASKS_VERSION = Pattern.compile("(^|\\s)(-v|-V|--version)(\\s|$)");

  /** They read only what their arguments name, although /etc has names that begin like theirs. */
  private static final Set<String> GENERAL =
      Set.of("bash", "env", "set", "sed", "cat", "tar", "true", "test");

  private ProgramSettings() {}

  /** Returns the names of the programs, up to a hyphen: fail2ban for fail2ban-client. */
  static Stream<String> programs(List<String> words) {
    boolean isShell = words.size() > 2 && words.get(1).equals("-c");
    String line = isShell ? words.get(2) : String.join(" ", words);
    return ASKS_VERSION.matcher(line).find() && line.indexOf('|') < 0
        ? Stream.empty()
        : PROGRAM
            .matcher(line)
            .results()
            .map(found -> found.group(1))
            .filter(name -> !GENERAL.contains(name));
  }

  /** Returns whether a path is named after a program, as /etc/ssh/sshd_config is after sshd. */
  static boolean belongsTo(String path, String program) {
    return path.startsWith("/etc/")
        && Stream.of(path.split("/")).skip(2).limit(2).anyMatch(name -> name.startsWith(program));
  }
}
