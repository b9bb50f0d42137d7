package dev.plumb.cli.command;

import dev.plumb.builtin.facts.SetupModule;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.PlaybookRunner;
import dev.plumb.cli.run.SingleTask;
import dev.plumb.diagnostic.SourceText;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.TaskModule;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Task;
import dev.plumb.project.playbook.read.PlaybookLoader;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.transport.shell.ShellLoop;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb unlock}: removes the lock that another run has on hosts. */
public final class UnlockCommand implements Subcommand<UnlockCommand.Options> {

  /** The options of the command. */
  public record Options(String pattern, HostOptions hosts, ReportOptions reporting) {}

  @Override
  public Usage usage() {
    return new Usage("unlock", "Remove the lock of a run that no longer exists.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "1", "PATTERN", "Hosts to unlock.");
    HostOptions.declare(spec);
    ReportOptions.declare(spec);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    return new Options(
        Flags.positionals(given).getFirst(),
        HostOptions.read(given, Mode.APPLY, environment).withoutLock(),
        ReportOptions.read(given, environment));
  }

  /*
   * Each user has a lock, and a playbook may have become any. Variables of the task override those
   * of the inventory.
   */
  private static final String TASKS =
      """
      - hosts: all
        gather_facts: false
        tasks:
          - name: unlock
            unlock:
            register: plumb_lock
          - name: unlock as each other user that has a shell of plumb on the host
            unlock:
            loop: ${plumb_lock.others}
            vars:
              ansible_become: true
              ansible_become_user: ${item}
      """;

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    ModuleRegistry modules = new ModuleRegistry(List.of(new SetupModule(), new HostLockModule()));
    List<Task> tasks =
        new PlaybookLoader(modules, List.of())
            .load(new SourceText("plumb unlock", TASKS))
            .plays()
            .getFirst()
            .tasks();
    return new PlaybookRunner(options.hosts(), options.reporting(), false, modules, environment)
        .run(
            List.of(
                SingleTask.playbook(
                    options.pattern(), "unlock", tasks, options.hosts().project().language())),
            Inventories.load(options.hosts(), options.pattern(), environment));
  }

  /** The lock as something to remove, so that it is reported like any other change. */
  private static final class HostLockModule
      implements TaskModule<HostLockModule.Spec, HostLockModule.State> {

    record Spec() {}

    /**
     * What is known of the lock.
     *
     * @param holder the run that has it; empty for none
     * @param others the other users who may have a lock
     */
    record State(String holder, List<String> others) {}

    /** Each shell has a directory. Processes of other users may be hidden. */
    private static final String OTHERS =
        """
        for d in /dev/shm/plumb.[0-9]*.*-* /tmp/plumb.[0-9]*.*-* /var/tmp/plumb.[0-9]*.*-*; do
          p=${d##*/plumb.}
          [ -d "$d" ] && [ ! -L "$d" ] && [ ! -O "$d" ] || continue
          if [ -d "/proc/${p%%.*}" ] || [ ! -d /proc/1 ]; then stat -c %U -- "$d" 2>/dev/null; fi
        done
        :
        """;

    @Override
    public ModuleInfo<Spec> info() {
      return ModuleInfo.of("unlock", Spec.class, "Removes the lock of another run.");
    }

    @Override
    public Probe<State> probe(Spec spec) {
      return Probe.output("/bin/sh", "-c", ShellLoop.LOCK_HOLDER)
          .and(
              Probe.output(Command.shell(OTHERS)),
              (holder, others) ->
                  new State(
                      holder.strip(),
                      others.lines().filter(name -> !name.equals("UNKNOWN")).distinct().toList()));
    }

    @Override
    public Plan<State> plan(Spec spec, State state) {
      Command remove = Command.shell(ShellLoop.LOCK_FILE + " rm -rf \"$_lock\" \"$_lock.new\"");
      return state.holder().isEmpty()
          ? new Plan.InSync<>()
          : new Plan.Needed<>(
              List.of(Change.of("lock", state.holder(), "removed", new Step.Run(remove))),
              new State("", state.others()));
    }

    @Override
    public Map<String, Value> result(Spec spec, State state, List<Exec> ran) {
      return Map.of("others", Value.texts(state.others()));
    }
  }
}
