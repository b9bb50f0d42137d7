package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.PrintedCommands;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.RefusedException;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.report.JsonLinesReport;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.IntSupplier;
import java.util.function.Supplier;

/**
 * Saves a check as a plan, and applies a plan: checks again, compares all digests, claims the plan
 * on all hosts, and then permits only the planned changes.
 *
 * @param inventory reads the inventory; a run may change what it gets
 */
public record PlannedRun(
    PlanRunner runner, List<Playbook> playbooks, Supplier<LiveInventory> inventory) {

  /** Checks the playbooks, saves the plan and returns the exit status. */
  public int save(PlanUse.Save use) {
    return untilInterrupted(() -> checkAndSave(use));
  }

  /** Applies the plan and returns the exit status. */
  public int apply(PlanUse.Apply use) {
    return untilInterrupted(() -> compareAndApply(use));
  }

  private static int untilInterrupted(IntSupplier work) {
    try {
      return work.getAsInt();
    } catch (PlanChecks.InterruptedCheckException _) {
      return ExitStatus.INTERRUPTED.number();
    }
  }

  private int checkAndSave(PlanUse.Save use) {
    ProcessEnvironment environment = runner.environment();
    refuseSecrets(use);
    PlanKey key = PlanKey.findOrCreate(environment);
    PlanValues values = PlanValues.fresh(key);
    PlanChecks checks = new PlanChecks(runner, playbooks, inventory, key, values);
    ByteArrayOutputStream events = new ByteArrayOutputStream();
    LiveInventory hosts = inventory.get();
    PlanRecorder recorder = checks.recorder(hosts, false);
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
    Optional<Value.Entries> assuming =
        Optional.of(recorder)
            .filter(PlanRecorder::hasMetAssumption)
            .map(_ -> checks.check(true))
            .filter(check -> check.failures().isEmpty())
            .map(check ->
                Value.object("digests", check.digests(), "declarations", check.declarations()));
    Set<String> varying = values.hasRunPrograms() ? checks.varyingTasks(recorder, false) : Set.of();
    if (!varying.isEmpty()) {
      environment.printProblems(
          List.of(
              Diagnostic.warning(
                  "Arguments not in the plan",
                  Place.NONE,
                  PlanRefusals.ofVarying(varying).strip())));
    }
    // Runs of different control machines can begin at the same time.
    String unique = id[0] + "-" + UUID.randomUUID().toString().substring(0, 8);
    PlanFile plan =
        new PlanFile(
            unique,
            ProcessEnvironment.version(),
            use.arguments(),
            recorder.digests(),
            recorder.declarations(),
            Optional.of(values.stored()),
            assuming,
            events.toString(StandardCharsets.UTF_8).lines().toList());
    String digest = plan.write(use.file(), key);
    environment.err().println("Plan saved in " + use.file() + ", digest " + digest);
    if (!recorder.changedHosts().isEmpty()) {
      environment
          .err()
          .println(
              PrintedCommands.onlyExact(
                  "To apply it:\n    "
                      + command(use, varying.isEmpty() ? recorder.needed() : Permission.UNKNOWN),
                  environment.redaction()::apply));
    }
    return status;
  }

  private static String command(PlanUse.Save use, Permission permission) {
    return "plumb apply --plan %s %s"
        .formatted(ShellQuote.word(use.file().toString()), permission.option())
        .strip();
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

  private int compareAndApply(PlanUse.Apply use) {
    ProcessEnvironment environment = runner.environment();
    PlanFile plan = PlanFile.readVerified(use.file(), use.approved(), environment);
    Permission permission = Permission.of(use);
    if (permission == Permission.STRICT
        && !plan.unknown().isEmpty()
        && !plan.withAssumptions().orElse(plan).unknown().isEmpty()) {
      throw PlanRefusals.unknown(plan.unknown());
    }
    PlanClaim claim = new PlanClaim(plan.id(), runner, inventory);
    if (claim.isUsedHere()) {
      throw PlanClaim.alreadyUsed();
    }
    PlanKey key = PlanKey.findOrCreate(environment);
    PlanChecks checks =
        new PlanChecks(
            runner,
            playbooks,
            inventory,
            key,
            plan.values()
                .map(stored -> PlanValues.read(stored, key))
                .orElseGet(() -> PlanValues.fresh(key)));
    PlanComparison comparison = new PlanComparison(checks, plan, permission);

    // The plan's time is needed only if the present one gives another plan.
    PlanRecorder present = comparison.checkAtPresent();
    PlanRecorder now = comparison.isEqual(present) ? present : comparison.check(false);
    comparison.requireSameReleases(now);
    Optional<PlanRecorder> assuming =
        plan.withAssumptions()
            .map(other -> new PlanComparison(checks, other, permission).check(true));
    if (!present.equals(now)) {
      requireSuitableTime(now, present);
    }
    use.reviewed()
        .ifPresent(directory -> new ReviewedPlans(directory, environment).requireAll(now));
    PlanRecorder permitted = permitted(plan, now, assuming, permission);
    // The check may have changed its inventory, and somebody its files.
    LiveInventory unchanged = inventory.get();
    comparison.requireSameInputs(checks.recorder(unchanged, false));
    PlanPermissions permissions = new PlanPermissions(permitted, permission);
    if (runner.options().mode() != Mode.APPLY) {
      return runner.run(playbooks, unchanged, permissions.hooks());
    }
    claim.on(now.changedHosts());
    boolean isDone = false;
    try {
      int status = runner.run(playbooks, unchanged, permissions.hooks());
      isDone = status == ExitStatus.DONE.number();
      return status;
    } finally {
      if (!isDone && !permissions.hasChanged()) {
        claim.release(now.changedHosts());
      }
    }
  }

  /** The time of a plan must not get it past a condition, such as a maintenance window. */
  private static void requireSuitableTime(PlanRecorder now, PlanRecorder present) {
    if (now.decidesByTime()) {
      List<String> skipped = now.skippedBy(present);
      if (!skipped.isEmpty() || !present.failures().isEmpty()) {
        throw PlanRefusals.otherTime(skipped, present.failures());
      }
    }
  }

  /**
   * Returns the check that the apply is held to. If the options do not cover what the plan leaves
   * unknown, it is the one with assumptions: as long as they hold, nothing else happens.
   */
  private static PlanRecorder permitted(
      PlanFile plan, PlanRecorder now, Optional<PlanRecorder> assuming, Permission permission) {
    Optional<RefusedException> refusal = refusal(plan, now, permission);
    if (refusal.isEmpty()) {
      return now;
    }
    return assuming
        .filter(_ -> !now.refutesAssumptions())
        .filter(check -> refusal(plan.withAssumptions().orElseThrow(), check, permission).isEmpty())
        .orElseThrow(refusal::get);
  }

  private static Optional<RefusedException> refusal(
      PlanFile plan, PlanRecorder now, Permission permission) {
    if (permission == Permission.STRICT && !plan.unknown().isEmpty()) {
      return Optional.of(PlanRefusals.unknown(plan.unknown()));
    }
    List<String> undeclared = permission == Permission.DECLARED ? now.undeclared(plan) : List.of();
    return undeclared.isEmpty()
        ? Optional.empty()
        : Optional.of(PlanRefusals.undeclared(undeclared));
  }
}
