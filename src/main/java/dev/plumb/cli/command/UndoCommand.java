package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.option.RunWords;
import dev.plumb.cli.run.SingleTask;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.Reversal;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.HostSummary;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.undo.HostLogs;
import dev.plumb.engine.undo.SavedRun;
import dev.plumb.history.GitCheckout;
import dev.plumb.history.RecordedRun;
import dev.plumb.history.RunHistory;
import dev.plumb.inventory.Inventory;
import dev.plumb.playbook.Play;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb undo}. The hosts know the runs; the local history only supplies their options. */
public final class UndoCommand implements Subcommand<UndoCommand.Options> {
  private static final String PLAYBOOK = "--playbook";

  /** What a recorded run passes on: how it has reached its hosts and read its project. */
  private static final Set<String> REPEATED =
      Set.of(
          "--inventory",
          "--connection",
          "--user",
          "--private-key",
          "--host-keys",
          "--ask-pass",
          "--ask-become-pass",
          "--become",
          "--become-user",
          "--vault-password-file",
          "--vault-id",
          "--ask-vault-pass",
          "--ansible",
          "--ansible-plugins",
          "--roles-path",
          "--extra-vars",
          PLAYBOOK);

  /** The options of the command. */
  public record Options(PlaybookCommand.Options run, String id, boolean partial) {}

  @Override
  public Usage usage() {
    return new Usage("undo", "Return what a run has changed to its former state.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(
        spec, "1..1", "RUN", "ID of the run, or last: the latest one that hosts have kept.");
    Flags.flag(
        spec, "Only show what would be restored; exit status 2 if there is any.", "-C", "--check");
    Flags.flag(spec, "Undo the rest of a run that cannot be undone as a whole.", "--partial");
    Flags.values(
        spec, "FILE", "Playbook with the connections and handlers (default: the run's).", PLAYBOOK);
    HostOptions.declare(spec);
    ReportOptions.declare(spec);
  }

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    RunHistory history = new RunHistory(environment);
    String id = Flags.positionals(given).getFirst();
    List<String> command =
        (id.equals(RunHistory.LAST) ? history.ids().stream() : Stream.of(id))
            .flatMap(each -> history.find(each).stream())
            .filter(
                run ->
                    !run.isCheck()
                        && !run.command().isEmpty()
                        && run.end()
                            .map(
                                end ->
                                    end.hosts().values().stream()
                                        .anyMatch(host -> host.changed() + host.failed() > 0))
                            .orElse(true))
            .findFirst()
            .map(RecordedRun::command)
            .orElse(List.of(""));
    List<String> words = new ArrayList<>();
    if (List.of("apply", "up", "prune").contains(command.getFirst())) {
      command.stream()
          .skip(1)
          .takeWhile(word -> !word.startsWith("-"))
          .filter(file -> Files.exists(Path.of(file)))
          .forEach(file -> words.addAll(List.of(PLAYBOOK, file)));
    }
    words.addAll(select(command, given, REPEATED::contains));
    List<String> recorded = RunWords.withoutRepeated(words, given);
    return Stream.concat(
            recorded.stream(),
            select(
                ProjectSettings.asArguments(given, environment),
                given,
                option -> !recorded.contains(option))
                .stream())
        .toList();
  }

  /** Returns some options with their values. Secrets are not recorded. */
  private static List<String> select(
      List<String> words, ParseResult given, Predicate<String> wanted) {
    List<String> kept = new ArrayList<>();
    for (int i = 0; i < words.size(); i++) {
      OptionSpec option =
          words.get(i).startsWith("--") ? given.commandSpec().findOption(words.get(i)) : null;
      if (option != null && wanted.test(words.get(i))) {
        List<String> both =
            words.subList(i, Math.min(words.size(), i + (option.arity().max() == 0 ? 1 : 2)));
        kept.addAll(both.getLast().contains(Secret.MASK) ? List.of() : both);
      }
    }
    return kept;
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    return new Options(
        PlaybookCommand.read(
            Flags.all(given, PLAYBOOK),
            Flags.has(given, "--check") ? RunOptions.Mode.CHECK : RunOptions.Mode.APPLY,
            given,
            environment),
        Flags.positionals(given).getFirst(),
        Flags.has(given, "--partial"));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    HostOptions hosts = options.run().hosts();
    LoadedProject project = LoadedProject.of(options.run(), options.run().playbooks(), environment);
    Play all =
        SingleTask.playbook(hosts.run().limit().orElse("all"), "undo", List.of())
            .plays()
            .getFirst();
    Queue<HostLogs> logs = new ConcurrentLinkedQueue<>();
    Queue<LastApplied> changers = new ConcurrentLinkedQueue<>();
    List<Diagnostic> problems = new ArrayList<>();
    Event.RunEnded listed =
        Wiring.engine(
                project.runner().modules(),
                event -> {
                  if (event instanceof Event.Warned(Diagnostic warning)) {
                    problems.add(warning);
                  }
                },
                environment,
                hosts.vault(),
                hosts.project())
            .savedRuns(
                project.playbooks(),
                all,
                project.inventory(),
                hosts.run(),
                each -> {
                  logs.add(each);
                  changers.addAll(each.changers());
                });
    logs.forEach(each -> problems.addAll(each.problems()));
    List<HostLogs.Stored> saved =
        logs.stream()
            .flatMap(each -> each.all().stream())
            .sorted(Comparator.comparing((HostLogs.Stored each) -> each.run().id()).reversed())
            .toList();
    boolean isUnreachable = ExitStatus.of(listed, RunOptions.Mode.APPLY) == ExitStatus.UNREACHABLE;
    // The latest run may be on the host that does not answer.
    if ((saved.isEmpty() && !problems.isEmpty())
        || (isUnreachable && options.id().equals(RunHistory.LAST))) {
      environment.printProblems(problems.stream().distinct().toList());
      environment
          .err()
          .println(
              "plumb: nothing was undone. Name the run by its ID, or the other hosts with --limit.");
      return (isUnreachable ? ExitStatus.UNREACHABLE : ExitStatus.REFUSED).number();
    }
    GitCheckout checkout = new GitCheckout(project.playbooks(), environment);
    SavedRun run =
        find(
            options.id().equals(RunHistory.LAST) ? last(saved, changers, checkout) : options.id(),
            saved);
    if (options.id().equals(RunHistory.LAST)
        && (hosts.run().limit().isEmpty()
            || listed.hosts().keySet().containsAll(project.inventory().current().hosts()))) {
      requireLatest(
          run, listed.hosts().keySet(), project.inventory().current(), new RunHistory(environment));
    }
    Optional<SavedRun> resumed =
        saved.stream()
            .filter(each -> !each.finished() && each.run().undoes().equals(run.id()))
            .map(HostLogs.Stored::run)
            .findFirst();
    environment
        .err()
        .println(
            environment
                .redaction()
                .apply(
                    (resumed.isPresent() ? "Finishing the undo of " : "Undo of ") + describe(run)));
    warnOfMissingHosts(run, project.inventory().current(), environment);
    List<Path> files = playbooks(run, checkout);
    return (files.isEmpty() || checkout.playbook().equals(run.by().playbook())
            ? project
            : LoadedProject.of(options.run(), files, environment))
        .reverse(_ -> new Reversal.Undo(run, all, resumed, options.partial()));
  }

  /** Only the history has the hosts that add_host created, or that have left the inventory. */
  private static List<String> missingHosts(Map<HostName, HostSummary> ofRun, Inventory inventory) {
    return ofRun.entrySet().stream()
        .filter(
            host ->
                host.getValue().changed() + host.getValue().failed() > 0
                    && !inventory.vars().containsKey(host.getKey()))
        .map(host -> host.getKey().value())
        .filter(name -> !name.equals("localhost"))
        .toList();
  }

  private static Map<HostName, HostSummary> hostsOfApply(String id, RunHistory history) {
    return history
        .find(id)
        .filter(run -> !run.isCheck())
        .flatMap(RecordedRun::end)
        .<Map<HostName, HostSummary>>map(end -> end.hosts())
        .orElse(Map.of());
  }

  /**
   * @param asked the hosts of the undo; a run without any of them had another inventory
   */
  private static void requireLatest(
      SavedRun run, Set<HostName> asked, Inventory inventory, RunHistory history) {
    for (String id : history.ids()) {
      Map<HostName, HostSummary> hosts =
          id.compareTo(run.id()) > 0 ? hostsOfApply(id, history) : Map.of();
      List<String> missing = missingHosts(hosts, inventory);
      if (!missing.isEmpty() && !Collections.disjoint(asked, hosts.keySet())) {
        throw new BadInputException(
            "Last run on other hosts",
            "Run %s changed or failed on %s, which the inventory lacks. Add them to it, or name the earlier run %s by its ID."
                .formatted(id, String.join(", ", missing), run.id()));
      }
    }
  }

  private static void warnOfMissingHosts(
      SavedRun run, Inventory inventory, ProcessEnvironment environment) {
    List<String> missing =
        missingHosts(hostsOfApply(run.id(), new RunHistory(environment)), inventory);
    if (!missing.isEmpty()) {
      environment.printProblems(
          List.of(
              Diagnostic.warning(
                  "Hosts not undone",
                  Place.NONE,
                  "The run also changed or failed on %s, which the inventory lacks. Undo run %s again with an inventory that has them with their groups and variables, and select them with --limit."
                      .formatted(String.join(", ", missing), run.id()))));
    }
  }

  /** Returns the run's playbooks if this project has them. A host must not name other files. */
  private static List<Path> playbooks(SavedRun run, GitCheckout checkout) {
    return Stream.of(run.by().playbook().split(","))
        .filter(name -> name.matches("[^\\p{Cntrl}]+\\.ya?ml"))
        .map(name -> checkout.root().resolve(name).normalize())
        .filter(file -> file.startsWith(checkout.root()) && Files.isRegularFile(file))
        .toList();
  }

  private static String last(
      List<HostLogs.Stored> saved, Collection<LastApplied> changers, GitCheckout checkout) {
    if (saved.isEmpty()) {
      return RunHistory.LAST;
    }
    SavedRun latest = saved.getFirst().run();
    // A copy of a project without git is only known by its playbook.
    if (!checkout.identities().contains(latest.project())
        && (playbooks(latest, checkout).isEmpty()
            || saved.stream()
                .anyMatch(each -> checkout.identities().contains(each.run().project())))) {
      throw new BadInputException(
          "Run of another project",
          "The latest run on these hosts is from another project. Name a run by its ID:"
              + list(saved));
    }
    if (changers.stream()
        .anyMatch(
            by ->
                by.project().equals(latest.by().project())
                    && by.run().compareTo(latest.id()) > 0)) {
      throw new BadInputException(
          "Last run not kept",
          "The last run that changed these hosts had no keep_undo, or other names for them. To undo an earlier one, name its ID:"
              + list(saved));
    }
    return !latest.undoes().isEmpty()
            && saved.stream().anyMatch(each -> each.run().equals(latest) && !each.finished())
        ? latest.undoes()
        : latest.id();
  }

  private static SavedRun find(String id, List<HostLogs.Stored> saved) {
    return saved.stream()
        .map(HostLogs.Stored::run)
        .filter(run -> run.id().equals(id))
        .findFirst()
        .orElseThrow(
            () ->
                new BadInputException(
                    "Nothing to undo",
                    "No host has kept the state before the run \"%s\". Hosts keep it for runs that change them, if the setting keep_undo or --keep-undo is above 0."
                            .formatted(id)
                        + (saved.isEmpty() ? "" : " They have:" + list(saved))));
  }

  private static String list(List<HostLogs.Stored> saved) {
    return saved.stream()
        .map(each -> "\n    " + describe(each.run()))
        .distinct()
        .limit(10)
        .collect(Collectors.joining());
  }

  private static String describe(SavedRun run) {
    return Redaction.withoutControls(
        "%s: %s, by %s at %s"
            .formatted(
                run.id(),
                run.undoes().isEmpty()
                    ? run.by().project() + "/" + run.by().playbook()
                    : "the undo of " + run.undoes(),
                run.by().user(),
                run.by().time()));
  }
}
