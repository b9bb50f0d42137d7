package dev.plumb.cli.run;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.vars.InventoryChanges;
import dev.plumb.module.ModuleTrait;
import dev.plumb.project.inventory.Inventory;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.Task;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.io.PrintStream;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Stream;

/** Lists the hosts or tasks of a run without connecting to any host. */
public final class PlaybookListing {

  private PlaybookListing() {}

  public static void hosts(
      List<Playbook> playbooks,
      Inventory inventory,
      Function<Play, String> patterns,
      RunOptions options,
      PrintStream out) {
    boolean mayChange = false;
    for (Playbook playbook : playbooks) {
      out.println(playbook.file());
      for (Play play : playbook.plays()) {
        List<HostName> hosts = List.of();
        try {
          String pattern = patterns.apply(play);
          if (!pattern.replace(",", "").isBlank()) {
            hosts = inventory.match(pattern, play.hosts().place());
          }
        } catch (BadInputException e) {
          if (!mayChange) {
            throw e;
          }
        }
        mayChange |= InventoryChanges.arePossibleIn(play);
        if (options.limit().isPresent()) {
          Set<HostName> within = Set.copyOf(inventory.match(options.limit().get(), Place.NONE));
          hosts = hosts.stream().filter(within::contains).toList();
        }
        out.println("  play \"" + play.name() + "\" (" + hosts.size() + ")");
        hosts.forEach(host -> out.println("    " + host));
      }
    }
  }

  public static void tasks(List<Playbook> playbooks, RunOptions options, PrintStream out) {
    for (Playbook playbook : playbooks) {
      out.println(playbook.file());
      for (Play play : playbook.plays()) {
        out.println("  play \"" + play.name() + "\"");
        for (Task task : tasks(play).toList()) {
          // A task that controls the play is not listed.
          if (options.tags().selects(task) && !task.has(ModuleTrait.CONTROLS_PLAY)) {
            String tags =
                task.inherited().tags().isEmpty()
                    ? ""
                    : "  tags: " + String.join(", ", new TreeSet<>(task.inherited().tags()));
            String role = task.location().role().map(r -> r.name() + " : ").orElse("");
            out.println("    " + role + task.name() + "  [" + task.module() + "]" + tags);
          }
        }
      }
    }
  }

  /** Returns the tasks of a looped block in place of their include. */
  static Stream<Task> tasks(Play play) {
    return play.tasks().stream()
        .flatMap(Task::withInnerTasks)
        .filter(task -> task.innerTasks().isEmpty());
  }

  public static void tags(List<Playbook> playbooks, RunOptions options, PrintStream out) {
    for (Playbook playbook : playbooks) {
      out.println(playbook.file());
      for (Play play : playbook.plays()) {
        Set<String> tags = new TreeSet<>();
        tasks(play)
            .map(task -> task.inherited().tags())
            .filter(options.tags()::selects)
            .forEach(tags::addAll);
        out.println("  play \"" + play.name() + "\"  tags: " + String.join(", ", tags));
      }
    }
  }

  /** Lists what plumb lacks for Ansible content, one line for each problem. */
  public static void unsupported(List<Diagnostic> problems, PrintStream out) {
    section(
        "plumb cannot run these tasks, so a host that reaches one fails:",
        problems.stream()
            .filter(each -> !ProblemKind.RUN_BY_ORIGINAL.matches(each))
            .filter(each -> ProblemKind.isUnsupported(each) || ProblemKind.isLimitOfModule(each)),
        out);
    section(
        "These tasks run with Ansible's modules in place of plumb's:",
        problems.stream().filter(ProblemKind.RUN_BY_ORIGINAL::matches),
        out);
  }

  private static void section(String heading, Stream<Diagnostic> problems, PrintStream out) {
    List<String> lines =
        problems
            .map(each ->
                "  %s: %s".formatted(each.place(), each.detail().split("(?<=\\.) |\n", 2)[0]))
            .distinct()
            .toList();
    if (!lines.isEmpty()) {
      out.println(heading);
      lines.forEach(line -> out.println(Redaction.withoutControls(line)));
    }
  }
}
