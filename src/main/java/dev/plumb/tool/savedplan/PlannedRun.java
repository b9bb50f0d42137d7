package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Event;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.RefusedException;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.report.JsonLinesReport;
import dev.plumb.value.Credentials;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Saves a check as a plan, and applies a plan: checks again, compares all digests, claims the plan
 * on all hosts, and then permits only the planned changes.
 *
 * @param inventory reads the inventory; a run may change what it gets
 */
public record PlannedRun(
    PlanRunner runner, List<Playbook> playbooks, Supplier<LiveInventory> inventory) {

  private static final int MAX_NAMED = 20;

  /** Checks the playbooks, saves the plan and returns the exit status. */
  public int save(PlanUse.Save use) {
    ProcessEnvironment environment = runner.environment();
    refuseSecrets(use);
    PlanKey key = PlanKey.findOrCreate(environment);
    PlanRecorder recorder = new PlanRecorder(key, ProcessEnvironment.version());
    ByteArrayOutputStream events = new ByteArrayOutputStream();
    LiveInventory hosts = inventory.get();
    recorder.inputs(playbooks, hosts.current(), runner.options());
    String[] id = {""};
    int status =
        runner.check(
            playbooks,
            hosts,
            recorder.recording(),
            List.of(
                new JsonLinesReport(
                    events,
                    "of the plan",
                    environment.redaction(),
                    ProcessEnvironment.version(),
                    ended -> ExitStatus.of(ended, Mode.CHECK).number(),
                    InstantSource.system()),
                event -> {
                  if (event instanceof Event.RunStarted started) {
                    id[0] = started.id();
                  }
                }));
    if (status != ExitStatus.DONE.number() && status != ExitStatus.DIFFERS.number()) {
      environment.err().println("The plan was not saved, because the check did not succeed.");
      return status;
    }
    // The run may have used an option as a secret.
    refuseSecrets(use);
    // Runs of different control machines can begin at the same time.
    String unique = id[0] + "-" + UUID.randomUUID().toString().substring(0, 8);
    PlanFile plan =
        new PlanFile(
            unique,
            ProcessEnvironment.version(),
            use.arguments(),
            recorder.digests(),
            recorder.declarations(),
            events.toString(StandardCharsets.UTF_8).lines().toList());
    String digest = plan.write(use.file(), key);
    environment.err().println("Plan saved in " + use.file() + ", digest " + digest);
    return status;
  }

  private void refuseSecrets(PlanUse.Save use) {
    for (String word : use.arguments()) {
      if (runner.environment().redaction().withoutCredentials().hasSecret(word)) {
        throw new BadInputException(
            "Secret in an option",
            "A plan contains its options, and one of them is a secret. Put it into a file:\n"
                + "    -e @FILE");
      }
    }
  }

  /** Applies the plan and returns the exit status. */
  public int apply(PlanUse.Apply use) {
    ProcessEnvironment environment = runner.environment();
    PlanFile plan = PlanFile.readVerified(use.file(), use.approved(), environment);
    boolean onlyDeclared = use.allowDeclared() && !use.allowUnknown();
    if (!use.allowUnknown() && !onlyDeclared) {
      refuseUnknown(plan);
    }
    PlanClaim claim = new PlanClaim(plan.id(), runner, inventory);
    if (claim.isUsedHere()) {
      throw PlanClaim.alreadyUsed();
    }
    PlanKey key = PlanKey.findOrCreate(environment);
    PlanRecorder now = new PlanRecorder(key, plan.version());
    LiveInventory hosts = inventory.get();
    now.inputs(playbooks, hosts.current(), runner.options());
    Map<String, String> planned = now.comparable(plan, hosts.current(), runner.options());
    compare(planned, now.digests(), now.digests().keySet());
    Event.RunEnded checked = runner.checkSilently(playbooks, hosts, now.recording());
    if (checked.interrupted()) {
      return ExitStatus.INTERRUPTED.number();
    }
    TreeSet<String> names = new TreeSet<>(plan.digests().keySet());
    names.addAll(now.digests().keySet());
    if (!plan.version().equals(ProcessEnvironment.version())) {
      Set<String> housekeeping = PlanOfOtherVersion.housekeeping(plan);
      Set<String> current = now.digests().keySet();
      names.removeIf(
          name ->
              !current.contains(name)
                  && housekeeping.contains(name.replaceFirst(", run \\d+$", "")));
      names.removeAll(new OtherCertainty(plan, now).reconcile());
      names.removeAll(sameButForCommands(plan, now, use.allowUnknown()));
    }
    compare(planned, now.digests(), names);
    use.reviewed()
        .ifPresent(
            directory -> refuseUnreviewed(ReviewedPlans.lacking(now, directory, environment)));
    if (onlyDeclared) {
      List<String> undeclared = new ArrayList<>(now.undeclared(plan));
      if (!plan.version().equals(ProcessEnvironment.version())) {
        undeclared.removeAll(PlanOfOtherVersion.skippedTasks(plan));
      }
      refuseUndeclared(undeclared);
    }
    // The check may have changed its inventory, and somebody its files.
    LiveInventory unchanged = inventory.get();
    PlanRecorder last = new PlanRecorder(key, plan.version());
    last.inputs(playbooks, unchanged.current(), runner.options());
    compare(planned, last.digests(), last.digests().keySet());
    if (runner.options().mode() == Mode.APPLY) {
      claim.on(now.changedHosts());
    }
    return runner.run(
        playbooks,
        unchanged,
        now.permitting(onlyDeclared, use.allowDeclared() || use.allowUnknown()));
  }

  /** Returns the tasks that make the changes of a plan of another version with other commands. */
  private Set<String> sameButForCommands(PlanFile plan, PlanRecorder now, boolean allowUnknown) {
    PlanOfOtherVersion other = new PlanOfOtherVersion(plan, now);
    Set<String> same = new TreeSet<>();
    List<String> unproven = new ArrayList<>();
    now.digests()
        .forEach(
            (name, digest) -> {
              if (!digest.equals(plan.digests().get(name))) {
                switch (other.judge(name)) {
                  case SAME -> same.add(name);
                  case UNPROVEN -> unproven.add(name);
                  case DIFFERENT -> {}
                }
              }
            });
    if (!unproven.isEmpty()) {
      String summary = "Arguments not in the plan";
      String detail =
          "These tasks report the planned changes, but they use values that can have changed, such as results or env(). A plan of plumb %s cannot show that they are the same:\n%s"
              .formatted(plan.version(), list(unproven));
      if (!allowUnknown) {
        throw new RefusedException(
            ExitStatus.REFUSED,
            summary,
            detail + "Make a new plan or, to run them nevertheless:\n    --allow-unknown");
      }
      runner
          .environment()
          .printProblems(List.of(Diagnostic.warning(summary, Place.NONE, detail.strip())));
      same.addAll(unproven);
    }
    return same;
  }

  private static void refuseUnknown(PlanFile plan) {
    List<String> unknown =
        plan.digests().entrySet().stream()
            .filter(entry -> entry.getValue().startsWith("unknown "))
            .map(Map.Entry::getKey)
            .toList();
    if (!unknown.isEmpty()) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          "Plan with unknown changes",
          "The changes of these tasks are known only when they run:\n"
              + list(unknown)
              + "To run them with the arguments that the plan shows:\n    --allow-declared\n"
              + "To run them nevertheless, and the includes and rescues that they lead to:\n    --allow-unknown");
    }
  }

  private static void compare(
      Map<String, String> planned, Map<String, String> now, Set<String> names) {
    List<String> moved =
        names.stream()
            .filter(
                name ->
                    !Optional.ofNullable(planned.get(name))
                        .equals(Optional.ofNullable(now.get(name))))
            .map(name -> name + difference(planned.get(name), now.get(name)))
            .toList();
    if (!moved.isEmpty()) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          "Plan outdated",
          "Since the plan was made, these have changed:\n" + list(moved) + "Make a new plan.");
    }
  }

  /** Describes how the result of a task differs; of other digests nothing is known. */
  private static String difference(@Nullable String planned, @Nullable String now) {
    String before = status(planned);
    String after = status(now);
    return before.equals(after) ? "" : ": planned " + before + ", now " + after;
  }

  private static String status(@Nullable String digest) {
    return digest == null
        ? "none"
        : digest.contains(" ") ? digest.replaceFirst(" .*", "") : "other";
  }

  private static String list(List<String> names) {
    return names.stream()
            .limit(MAX_NAMED)
            .map(name -> "    " + Credentials.mask(name) + "\n")
            .collect(Collectors.joining())
        + (names.size() > MAX_NAMED ? "    and %d more\n".formatted(names.size() - MAX_NAMED) : "");
  }

  private static void refuseUndeclared(List<String> tasks) {
    if (!tasks.isEmpty()) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          "Arguments not in the plan",
          "The plan does not show the arguments that these tasks would get:\n"
              + list(tasks)
              + "To run them nevertheless:\n    --allow-unknown");
    }
  }

  private static void refuseUnreviewed(List<String> tasks) {
    if (!tasks.isEmpty()) {
      throw new RefusedException(
          ExitStatus.REFUSED,
          "Changes not reviewed",
          "No reviewed plan has the changes of these tasks:\n"
              + list(tasks)
              + "Read this plan, and apply it without --reviewed.");
    }
  }
}
