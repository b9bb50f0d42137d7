package dev.plumb.fleet;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.prepare.TaskPotential;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.TaskFlag;
import dev.plumb.value.Canonical;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Consecutive plays that run before the next ones begin. A segment is divided among workers only if
 * none of its hosts can notice the others.
 *
 * @param first the first play
 * @param end the play after the last one
 * @param undivided why one worker must run it on all its hosts; empty if hosts are independent
 */
record Segment(int first, int end, Optional<String> undivided) {

  /** Names through which a task sees other hosts of the play. */
  private static final Pattern OTHER_HOSTS =
      Pattern.compile("\\b(hostvars|ansible_play_hosts(_all)?|ansible_play_batch|play_hosts)\\b");

  /**
   * Why a play cannot be divided.
   *
   * @param last the last play that must run on the same worker
   */
  private record Bond(int last, String reason) {}

  /**
   * Divides a run.
   *
   * @param isCluster whether the module of this name plans for all hosts at once
   * @param texts the project's files that contain no plays or tasks of the run, such as templates
   * @throws BadInputException if a task uses the control machine
   */
  static List<Segment> of(List<Play> plays, Predicate<String> isCluster, List<String> texts) {
    // A pattern takes seconds for a large archive, which a plain search rules out.
    boolean filesNameOthers =
        texts.stream()
            .filter(text -> text.contains("hostvars") || text.contains("play_"))
            .anyMatch(OTHER_HOSTS.asPredicate());
    List<Segment> segments = new ArrayList<>();
    int first = 0;
    while (first < plays.size()) {
      int end = first + 1;
      Optional<String> reason = Optional.empty();
      for (int i = first; i < end; i++) {
        Optional<Bond> bond = bond(plays, i, isCluster, texts, filesNameOthers);
        reason = reason.or(() -> bond.map(Bond::reason));
        end = Math.max(end, bond.map(Bond::last).orElse(i) + 1);
      }
      segments.add(new Segment(first, end, reason));
      first = end;
    }
    return segments;
  }

  private static Optional<Bond> bond(
      List<Play> plays,
      int index,
      Predicate<String> isCluster,
      List<String> texts,
      boolean filesNameOthers) {
    Play play = plays.get(index);
    List<Task> tasks = Stream.concat(play.tasks().stream(), play.handlers().stream()).toList();
    tasks.forEach(Segment::requireNoControlMachine);
    int last = plays.size() - 1;
    // It may end the run for the hosts of later plays, or change which hosts they have.
    Optional<String> controlsRest =
        !play.rollout().serial().isEmpty()
            ? Optional.of("the play has \"serial\"")
            : play.rollout().maxFailPercentage().isPresent()
                ? Optional.of("the play has \"max_fail_percentage\"")
                : first(tasks, Segment::controlsRest);
    if (controlsRest.isPresent()) {
      return Optional.of(new Bond(last, controlsRest.get()));
    }
    for (int later = last; later > index; later--) {
      Optional<String> used = used(play, tasks, plays.get(later), texts);
      if (used.isPresent()) {
        return Optional.of(new Bond(later, used.get()));
      }
    }
    return first(tasks, task -> seesOthers(task, isCluster))
        .or(() ->
            filesNameOthers || OTHER_HOSTS.matcher(Canonical.text(play)).find()
                ? Optional.of("variables of other hosts are used")
                : Optional.empty())
        .map(reason -> new Bond(index, reason));
  }

  private interface Reason {
    /** Returns the end of the sentence "the task ...", or an empty text. */
    String of(Task task);
  }

  private static Optional<String> first(List<Task> tasks, Reason reason) {
    return tasks.stream()
        .filter(task -> !reason.of(task).isEmpty())
        .findFirst()
        .map(task -> "the task \"" + task.name() + "\" " + reason.of(task));
  }

  private static String controlsRest(Task task) {
    TaskPotential potential = TaskPotential.of(task);
    if (potential.includes()) {
      return "includes tasks that are known only when it runs";
    }
    if (task.has(ModuleTrait.CHANGES_INVENTORY)) {
      return "changes the inventory";
    }
    if (potential.controlsPlay()) {
      return "controls the play";
    }
    if (!task.location().rollingBlocks().isEmpty()) {
      return "has \"serial\"";
    }
    if (task.inherited().options().runOnce()) {
      return "has \"run_once\"";
    }
    return task.inherited().options().anyErrorsFatal() ? "has \"any_errors_fatal\"" : "";
  }

  private static String seesOthers(Task task, Predicate<String> isCluster) {
    if (isCluster.test(task.module())) {
      return "plans for all hosts at once";
    }
    if (task.inherited().options().delegateTo().isPresent()) {
      return "has \"delegate_to\"";
    }
    return task.inherited().options().throttle().isPresent() ? "has \"throttle\"" : "";
  }

  /** Returns what a play leaves on its hosts' variables that a later one may use. */
  private static Optional<String> used(
      Play play, List<Task> tasks, Play later, List<String> texts) {
    if (play.gatherFacts() && !later.gatherFacts()) {
      return Optional.of(
          "the play \"" + later.name() + "\" may use facts without gathering them itself");
    }
    String text = Canonical.text(later);
    if (play.gatherFacts() && isNamed("hostvars", text, texts)) {
      return Optional.of("the play \"" + later.name() + "\" may use facts of other hosts");
    }
    return first(
        tasks,
        task ->
            task.has(ModuleTrait.INCLUDES_VARS)
                    || task.has(ModuleTrait.ADDS_FACTS)
                    || TaskPotential.of(task).computesNames()
                    || TaskPotential.of(task).variables().stream()
                        // The later play gathers these facts again.
                        .filter(name ->
                            !(name.equals(HostVars.FACTS)
                                && task.has(TaskFlag.CHANGES_FACTS)
                                && later.gatherFacts()))
                        .anyMatch(name -> isNamed(name, text, texts))
                ? "sets variables that the play \"" + later.name() + "\" may use"
                : "");
  }

  private static boolean isNamed(String variable, String play, List<String> texts) {

    Predicate<String> names =
        Pattern.compile("(?<!\\w)" + Pattern.quote(variable) + "(?!\\w)").asPredicate();
    return names.test(play)
        || texts.stream().filter(text -> text.contains(variable)).anyMatch(names);
  }

  private static void requireNoControlMachine(Task task) {
    boolean local =
        task.inherited()
            .options()
            .delegateTo()
            .filter(host -> host.toString().matches("localhost|127\\.0\\.0\\.1|::1"))
            .isPresent();
    if (local || task.has(ModuleTrait.READS_LOCAL_FILES) || task.has(ModuleTrait.ASKS_USER)) {
      throw new BadInputException(
          "Control machine not available",
          task.location().place(),
          "The task \"%s\" uses the control machine.".formatted(task.name()));
    }
  }
}
