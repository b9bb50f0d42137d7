package dev.plumb.engine.predict;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.module.Resource;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The earlier tasks of a check that install packages, and what those may bring. */
final class PendingPackages {

  private static final ShellScript UNRELATED =
      ShellScript.of(PendingPackages.class, "unrelated-packages.sh");

  /** All packages share directories such as cron.d, so a name with a dot is no program's. */
  private static final Pattern CONFIGURATION = Pattern.compile("/etc/([a-z][a-z0-9-]+)/.+");

  /**
   * @param packages empty unless the task names all that it asks for
   */
  private record Installer(TaskInstance task, List<String> packages) {

    boolean resembles(String text) {
      return packages.stream().anyMatch(name -> PendingPackages.resembles(name, text));
    }
  }

  private final List<Installer> installers = new ArrayList<>();

  /** The directories of /etc that the packages of an installer leave alone, once that is asked. */
  private final Map<Installer, Set<String>> spared = new HashMap<>();

  /** Returns whether a text has the first word of a package, as /etc/redis has of redis-server. */
  static boolean resembles(String name, String text) {
    String word = name.split("[-:.]", 2)[0];
    // The "ca" of ca-certificates begins too many other words.
    return Pattern.compile(
            "(?<![a-z])" + Pattern.quote(word) + (word.length() < 3 ? "(?![a-z])" : ""))
        .matcher(text)
        .find();
  }

  void add(Impact impact) {
    if (impact.installsPackages()) {
      List<String> packages =
          impact.changedResources().stream()
              .filter(each -> each.kind().equals(Resource.PACKAGE))
              .map(Resource::name)
              .toList();
      installers.add(new Installer(impact.task(), packages));
    }
  }

  private static String program(String path) {
    Matcher found = CONFIGURATION.matcher(path);
    return found.matches() ? found.group(1) : "";
  }

  /**
   * Finds out whether all packages leave a path alone. One question answers that for all paths.
   *
   * @param host returns the lines that a command prints
   */
  void examine(RemotePath path, Function<Command, List<String>> host) {
    String program = program(path.value());
    List<Installer> unexamined =
        installers.stream().filter(each -> !spared.containsKey(each)).toList();
    if (program.isEmpty()
        || unexamined.isEmpty()
        || spared.values().stream().anyMatch(programs -> !programs.contains(program))
        || installers.stream()
            .anyMatch(each -> each.packages.isEmpty() || each.resembles(path.value()))) {
      return;
    }
    String[] packages =
        unexamined.stream().flatMap(each -> each.packages.stream()).toArray(String[]::new);
    Set<String> programs = Set.copyOf(host.apply(UNRELATED.command(packages)));
    unexamined.forEach(each -> spared.put(each, programs));
  }

  /**
   * Returns the task that most likely brings something.
   *
   * @param names its path, or the names by which a package may resemble it
   */
  Optional<Dependency> find(String brought, String names) {
    String change = "installs packages, which may bring " + brought;
    List<Installer> possible =
        installers.reversed().stream()
            .filter(each -> !spared.getOrDefault(each, Set.of()).contains(program(brought)))
            .toList();
    boolean isOne = possible.stream().map(Installer::task).distinct().limit(2).count() == 1;
    return installers.reversed().stream()
        .filter(each -> each.resembles(names))
        .findFirst()
        .map(each -> new Dependency(each.task, change))
        .or(() ->
            possible.stream().findFirst().map(each -> new Dependency(each.task, change, !isOne)));
  }
}
