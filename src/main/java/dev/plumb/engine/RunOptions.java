package dev.plumb.engine;

import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.engine.prepare.TagFilter;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.engine.vars.LockOptions;
import dev.plumb.engine.vars.VariableRules;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The options of a run, as given on the command line.
 *
 * @param limit a pattern that narrows every play's hosts
 * @param extraVars override all other variables
 * @param forks the maximum number of hosts to work on at a time
 * @param diff whether changes of files include their lines
 * @param forceHandlers whether to run handlers also on hosts where a task failed
 */
public record RunOptions(
    Mode mode,
    Optional<String> limit,
    TagFilter tags,
    Map<String, Value> extraVars,
    int forks,
    boolean diff,
    boolean forceHandlers,
    ConnectionOptions connection,
    VariableRules variables,
    ProbeOptions probes,
    RecordOptions records) {

  /** Options for a project without settings for variables. */
  public RunOptions(
      Mode mode,
      Optional<String> limit,
      TagFilter tags,
      Map<String, Value> extraVars,
      int forks,
      boolean diff,
      boolean forceHandlers,
      ConnectionOptions connection) {
    this(
        mode,
        limit,
        tags,
        extraVars,
        forks,
        diff,
        forceHandlers,
        connection,
        VariableRules.DEFAULT,
        ProbeOptions.DEFAULT,
        RecordOptions.NONE);
  }

  /** The variable that holds the number of {@code -v} options. */
  public static final String VERBOSITY = "ansible_verbosity";

  /** Whether a run only plans or also makes the changes. Only the engine knows it. */
  public enum Mode {
    CHECK,
    APPLY
  }

  /** Returns how often {@code -v} is given. */
  public int verbosity() {
    return extraVars.get(VERBOSITY) instanceof Value.Num(var number, _) ? number.intValue() : 0;
  }

  /** Returns the options of a check with the lines of changed files. */
  public RunOptions forPlan() {
    return new RunOptions(
        Mode.CHECK,
        limit,
        tags,
        extraVars,
        forks,
        true,
        forceHandlers,
        connection,
        variables,
        probes,
        records);
  }

  /** As {@link #forPlan}, with validators. */
  public RunOptions forValidatedPlan() {
    return validating().forPlan().with(records);
  }

  public RunOptions in(Mode other) {
    return new RunOptions(
        other,
        limit,
        tags,
        extraVars,
        forks,
        diff,
        forceHandlers,
        connection,
        variables,
        probes,
        records);
  }

  /** Returns the options of a run that takes no locks. */
  public RunOptions withoutLock() {
    return new RunOptions(
        mode,
        limit,
        tags,
        extraVars,
        forks,
        diff,
        forceHandlers,
        connection.withoutLock(),
        variables,
        probes,
        records);
  }

  /** Returns the options of a run that locks hosts in another way. */
  public RunOptions withLock(LockOptions lock) {
    return new RunOptions(
        mode,
        limit,
        tags,
        extraVars,
        forks,
        diff,
        forceHandlers,
        connection.withLock(lock),
        variables,
        probes,
        records);
  }

  /** Returns the options of a run that leaves out some hosts too. */
  public RunOptions without(Collection<HostName> hosts) {
    return hosts.isEmpty()
        ? this
        : withLimit(
            limit.orElse("all")
                + hosts.stream().map(host -> ",!" + host).collect(Collectors.joining()));
  }

  public RunOptions withLimit(String pattern) {
    return new RunOptions(
        mode,
        Optional.of(pattern),
        tags,
        extraVars,
        forks,
        diff,
        forceHandlers,
        connection,
        variables,
        probes,
        records);
  }

  public RunOptions withExtraVars(Map<String, Value> vars) {
    return new RunOptions(
        mode,
        limit,
        tags,
        vars,
        forks,
        diff,
        forceHandlers,
        connection,
        variables,
        probes,
        records);
  }

  public RunOptions with(VariableRules rules) {
    return new RunOptions(
        mode,
        limit,
        tags,
        extraVars,
        forks,
        diff,
        forceHandlers,
        connection,
        rules,
        probes,
        records);
  }

  /** Returns the options of a run with a bare command line. */
  public static RunOptions of(Mode mode) {
    return new RunOptions(
        mode,
        Optional.empty(),
        TagFilter.DEFAULT,
        Map.of(),
        10,
        false,
        false,
        ConnectionOptions.NONE);
  }

  public RunOptions with(RecordOptions others) {
    return new RunOptions(
        mode,
        limit,
        tags,
        extraVars,
        forks,
        diff,
        forceHandlers,
        connection,
        variables,
        probes,
        others);
  }

  /** Returns the options of the check before a safe apply. */
  public RunOptions validating() {
    return new RunOptions(
        Mode.CHECK,
        limit,
        tags,
        extraVars,
        forks,
        false,
        forceHandlers,
        connection,
        variables,
        new ProbeOptions(
            probes.lookahead(), probes.runQueries(), probes.readOnlyTasks(), probes.goal(), true),
        records.ofCheck(true));
  }

  /** Returns the options of the check after a safe apply that has postponed tasks. */
  public RunOptions verifying() {
    return checking(probes.goal())
        .with(
            new RecordOptions(
                0, false, false, false, Optional.empty(), records.settle(), records.safeguards()));
  }

  /** Returns the options of a check that a prune makes. */
  public RunOptions checking(ProbeOptions.Goal goal) {
    return new RunOptions(
        Mode.CHECK,
        limit,
        tags,
        extraVars,
        forks,
        false,
        forceHandlers,
        connection,
        variables,
        new ProbeOptions(
            probes.lookahead(), probes.runQueries(), probes.readOnlyTasks(), goal, false),
        records.ofCheck(false));
  }

  /** Returns the options of a run that asks some hosts all questions of a playbook, beside this. */
  public RunOptions asking(Optional<String> hosts) {
    return new RunOptions(
        Mode.APPLY,
        hosts,
        TagFilter.DEFAULT,
        extraVars,
        forks,
        false,
        false,
        connection.withoutLock(),
        variables,
        new ProbeOptions(probes.lookahead(), false, List.of()),
        RecordOptions.NONE);
  }
}
