package dev.plumb.prune.leftover;

import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;

/** Finds the files that name the path of a leftover, as a unit names its program. */
public final class Mentions {

  private static final ShellScript FIND = ShellScript.of(Mentions.class, "find-mentions.sh");

  /** What starts programs, whoever has made it. */
  private static final List<String> STARTERS =
      List.of("/etc/systemd/system", "/etc/cron.d", "/etc/crontab", "/var/spool/cron");

  private static final Pattern PATH = Pattern.compile("/[^\\s\"'`;:,=()<>{}|&*$\\[\\]]+");
  private static final int PATHS_OF_A_COMMAND = 500;

  private final NavigableSet<String> leftovers;

  /** The leftovers that each file names. */
  private final Map<String, Set<String>> byFile = new TreeMap<>();

  public Mentions(Set<String> leftovers) {
    this.leftovers = new TreeSet<>(leftovers);
  }

  /** Returns the probe of the leftovers, of what starts programs, and of some more files. */
  public Probe<List<String>> probe(List<String> declared) {
    List<String> tops =
        leftovers.stream()
            .filter(path -> !path.contains("\n") && directoriesAround(path).findAny().isEmpty())
            .toList();
    // Many leftovers mostly share a few directories.
    List<String> beginnings =
        tops.size() <= PATHS_OF_A_COMMAND
            ? tops
            : tops.stream()
                .map(path -> path.substring(0, path.lastIndexOf('/') + 1))
                .distinct()
                .toList();
    List<Probe<String>> probes = new ArrayList<>();
    for (List<String> some : parts(beginnings)) {
      String patterns = some.stream().map(":"::concat).collect(Collectors.joining("\n"));
      probes.add(find(patterns, 2, STARTERS));
      parts(Stream.concat(leftovers.stream(), declared.stream()).distinct().toList())
          .forEach(files -> probes.add(find(patterns, 0, files)));
    }
    return Probe.all(probes);
  }

  private static List<List<String>> parts(List<String> paths) {
    return paths.stream().gather(Gatherers.windowFixed(PATHS_OF_A_COMMAND)).toList();
  }

  private static Probe<String> find(String patterns, int depth, List<String> paths) {
    return Probe.output(
        FIND.command(Stream.concat(Stream.of(patterns), paths.stream()).toArray(String[]::new))
            .withEnvironment(Map.of("DEPTH", Integer.toString(depth))));
  }

  /** Adds what the probe has found. */
  public void add(List<String> outputs) {
    outputs.stream()
        .flatMap(String::lines)
        .filter(line -> line.contains(":/"))
        .forEach(line -> {
          int colon = line.lastIndexOf(":/");
          byFile
              .computeIfAbsent(line.substring(0, colon), _ -> new HashSet<>())
              .addAll(meant(line.substring(colon + 1)));
        });
  }

  private Stream<String> directoriesAround(String path) {
    return Stream.iterate(
            path, each -> !each.isEmpty(), each -> each.substring(0, each.lastIndexOf('/')))
        .skip(1)
        .filter(leftovers::contains);
  }

  /**
   * Returns the leftovers that a word needs: its path with all below, and the directories above.
   */
  private Set<String> meant(String word) {
    String path = word.replaceFirst("/+$", "");
    Set<String> meant = directoriesAround(path).collect(Collectors.toCollection(HashSet::new));
    if (leftovers.contains(path)) {
      meant.add(path);
      meant.addAll(leftovers.subSet(path + "/", path + "0"));
    }
    return meant;
  }

  /** Gives each leftover its mentions, and keeps those that other files name. */
  public void apply(List<Candidate> all) {
    all.replaceAll(each ->
        each.mentioning(
            each.now().isPath()
                ? byFile.getOrDefault(each.now().file(), Set.of())
                : PATH.matcher(each.now().name() + " " + each.now().value())
                    .results()
                    .flatMap(word -> meant(word.group()).stream())
                    .collect(Collectors.toSet())));
    // What a leftover line or job names is not named by the rest of its file. A crontab has no
    // path.
    Set<List<String>> ofParts =
        all.stream()
            .filter(each -> !each.now().isPath() && !each.now().isAbsent())
            .flatMap(each -> each.mentions().stream().map(path -> List.of(each.now().file(), path)))
            .collect(Collectors.toSet());
    Map<String, String> namers = new HashMap<>();
    byFile.forEach((file, paths) ->
        paths.stream()
            .filter(path ->
                !leftovers.contains(file)
                    && !ofParts.contains(List.of(file.startsWith("/var/spool/") ? "" : file, path)))
            .forEach(path -> namers.putIfAbsent(path, file)));
    all.replaceAll(each ->
        each.now().isPath() && namers.containsKey(each.now().file())
            ? each.keptBy(KeepRule.NAMED_IN_FILE, namers.get(each.now().file()))
            : each);
  }
}
