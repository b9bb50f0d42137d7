package dev.plumb.protect.validate;

import dev.plumb.engine.predict.Impact;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.shell.Restarts;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A call that does nothing but control services.
 *
 * @param started the units that it starts, restarts or reloads, without {@code .service}
 * @param renews whether it restarts or reloads them, and fails if they do
 * @param loads whether they read their files; {@code systemctl start} may find them running
 */
record ServiceControl(List<String> started, boolean renews, boolean loads) {

  private static final Pattern LINE =
      Pattern.compile(
          "(?:/bin/(?:ba)?sh -c )?(?:sudo )?(?:\\S*/)?(?:systemctl|service|(?=nginx |sshd ))([^;&|>`$\\n]*)");

  /** Reads a command of a playbook. */
  static Optional<ServiceControl> of(List<String> command) {
    var line = LINE.matcher(String.join(" ", command).strip());
    if (!line.matches()) {
      return Optional.empty();
    }
    List<String> words = List.of(line.group(1).strip().split("[\\s'\"]+"));
    boolean renews = words.stream().anyMatch(Restarts::isVerb);
    boolean starts = renews || words.contains("start") || words.contains("--now");
    List<String> units =
        words.stream()
            .filter(word -> starts && !word.matches("|-.*|start|enable") && !Restarts.isVerb(word))
            .map(ServiceControl::stem)
            .toList();
    return Optional.of(new ServiceControl(units, renews && waits(words), renews));
  }

  static Optional<ServiceControl> of(ModuleCall<?, ?> call, Impact impact) {
    List<String> words =
        impact.steps().stream()
            .flatMap(step ->
                step instanceof Step.Run(Command command)
                    ? command.words().stream()
                    : Stream.empty())
            .toList();
    if (call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return of(words);
    }
    boolean renews = words.stream().anyMatch(Restarts::isVerb);
    return renews || words.contains("start")
        ? Optional.of(new ServiceControl(keptRunning(impact), renews && waits(words), true))
        : Optional.empty();
  }

  private static boolean waits(List<String> words) {
    return !words.contains("--no-block");
  }

  static List<String> keptRunning(Impact impact) {
    return impact.footprint().resources().stream()
        .filter(use -> use.access() == ResourceUse.Access.KEEPS)
        .map(ResourceUse::resource)
        .filter(resource -> resource.kind().equals(Resource.RUNNING_SERVICE))
        .map(unit -> stem(unit.name()))
        .toList();
  }

  static String stem(String unit) {
    return unit.replaceFirst("\\.service$", "");
  }
}
