package dev.plumb.engine.predict;

import dev.plumb.shell.SimpleCommand;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Relates the programs of a query to the files in /etc that they read without being told. */
final class ProgramSettings {

  private static final Pattern NAME = Pattern.compile("^[a-z][a-z0-9]{2,}");

  private static final Set<String> ASKS_VERSION = Set.of("-v", "-V", "--version");

  /** They read only what their arguments name, although /etc has names that begin like theirs. */
  private static final Set<String> GENERAL = Set.of("set", "sed", "cat", "tar", "true", "test");

  private ProgramSettings() {}

  /** Returns the names of the programs, up to a hyphen: fail2ban for fail2ban-client. */
  static Stream<String> programs(List<String> words) {
    boolean hasPipe = words.stream().anyMatch(word -> word.contains("|"));
    return SimpleCommand.in(words).stream()
        .filter(command -> hasPipe || Collections.disjoint(command.words(), ASKS_VERSION))
        .flatMap(command -> command.program().stream())
        .flatMap(program -> NAME.matcher(program).results().map(MatchResult::group))
        .filter(name -> !GENERAL.contains(name));
  }

  /** Returns whether a path is named after a program, as /etc/ssh/sshd_config is after sshd. */
  static boolean belongsTo(String path, String program) {
    return path.startsWith("/etc/")
        && Stream.of(path.split("/")).skip(2).limit(2).anyMatch(name -> name.startsWith(program));
  }
}
