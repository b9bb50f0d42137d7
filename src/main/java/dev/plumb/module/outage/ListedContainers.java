package dev.plumb.module.outage;

import static dev.plumb.module.outage.ServiceList.number;
import static dev.plumb.module.outage.ServiceList.time;

import dev.plumb.module.outage.ServiceStatus.Kind;
import dev.plumb.module.outage.ServiceStatus.State;
import dev.plumb.module.outage.ServiceStatus.Trait;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Reads the containers from the output of {@code services.sh}. Each has a line of fixed words, and
 * one of {@code KEY=VALUE} that begins with a plus.
 */
final class ListedContainers {

  /** A scheduler replaces these under other names, and on other hosts. */
  private static final Pattern SCHEDULED = Pattern.compile("(mesos-|k8s_).*");

  /** The words between those that select a project and the name of a service. */
  static final List<String> UP = List.of("up", "-d", "--force-recreate");

  private ListedContainers() {}

  static List<ServiceStatus> of(ServiceList.Sections output) {
    List<ServiceStatus> containers = new ArrayList<>();
    for (String lines : String.join("\n", output.lines("@containers")).split("\n(?!\\+)")) {
      String[] both = (lines + "\n").split("\n", 2);
      String[] words = both[0].split(" ");
      if (words.length == 11
          && words[8].equals("-")
          && !SCHEDULED.matcher(words[0].substring(1)).matches()) {
        containers.add(container(words, details(both[1]), output));
      }
    }
    return containers;
  }

  private static Map<String, String> details(String line) {
    Map<String, String> details = new HashMap<>();
    for (String word : line.strip().split(" ")) {
      String[] pair = word.split("=", 2);
      // A lost connection can cut a line.
      if (pair.length == 2 && !pair[1].matches(".*%.?")) {
        details.put(pair[0], URLDecoder.decode(pair[1], StandardCharsets.UTF_8));
      }
    }
    return details;
  }

  private static ServiceStatus container(
      String[] words, Map<String, String> details, ServiceList.Sections output) {
    String name = words[0].substring(1);
    boolean isOutOfMemory = words[3].equals("true");
    boolean isClean = !isOutOfMemory && ServiceList.isCleanStatus(words[2]);
    State state =
        switch (words[1]) {
          case "running", "paused" -> State.RUNNING;
          case "restarting" -> State.RESTARTING;
          case "removing" -> State.REMOVED;
          default -> isClean ? State.STOPPED : State.FAILED;
        };
    Set<Trait> traits = EnumSet.noneOf(Trait.class);
    Set<String> names = new HashSet<>(Set.of(name));
    if (!words[7].equals("no")) {
      traits.add(Trait.ENABLED);
    }
    if (number(words[4]) > 0 && output.note(words[0], "ended").equals(Optional.of("0"))) {
      traits.add(Trait.CYCLING);
    }
    output.note(words[0], "replaced").ifPresent(_ -> traits.add(Trait.OUTDATED));
    Optional<String> reload = output.note(words[0], "reload");
    reload.ifPresent(_ -> traits.add(Trait.RELOADS_LATER));
    // "docker compose run" names its containers so.
    if (!words[9].equals("-") && !name.matches(".*[-_]run[-_][0-9a-f]+")) {
      traits.add(Trait.COMPOSED);
      names.add(words[9]);
    }
    return new ServiceStatus(
        Kind.CONTAINER,
        name,
        "",
        state,
        traits,
        names,
        Set.of(),
        isOutOfMemory ? "out of memory" : "exit status " + words[2],
        isClean,
        (int) number(words[4]),
        time(words[5]),
        time(words[state == State.RUNNING ? 5 : 6]),
        reload.orElse("").strip(),
        // docker calls each paused or stopped container unhealthy.
        words[1].equals("running") ? Health.of(details, time(words[5])) : Optional.empty(),
        traits.contains(Trait.COMPOSED) ? composeUp(words[9], details) : List.of());
  }

  private static List<String> composeUp(String project, Map<String, String> labels) {
    String files = labels.getOrDefault("project.config_files", "");
    // A definition on standard input has left no file.
    if (!files.startsWith("/") || files.endsWith("/-") || !labels.containsKey("service")) {
      return List.of();
    }
    List<String> words = new ArrayList<>(List.of("docker", "compose", "-p", project));
    for (String option :
        List.of(
            "--project-directory=working_dir", "-f=config_files", "--env-file=environment_file")) {
      String[] pair = option.split("=");
      for (String path : labels.getOrDefault("project." + pair[1], "").split(",(?=/)")) {
        words.addAll(path.isEmpty() ? List.of() : List.of(pair[0], path));
      }
    }
    words.addAll(UP);
    words.add(labels.getOrDefault("service", ""));
    return words;
  }
}
