package dev.plumb.builtin.command;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.text.QuotedWords;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.remote.StreamSource;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Runs a script of the control machine on the host; with guards as in {@link CommandModule}. */
public final class ScriptModule implements InvocationModule<ScriptModule.Spec> {

  record Spec(
      @Arg(
              doc =
                  "The script, next to the playbook or in the role's files, and its arguments. It"
                      + " needs a first line such as #!/bin/sh, or an executable.",
              example = "install.sh --quiet",
              from = Arg.Source.PROGRAM,
              freeForm = true)
          FileSource cmd,
      @Arg(doc = "The program that runs the script.", example = "/usr/bin/python3")
          Optional<String> executable,
      @Arg(
              doc = "Accepted for Ansible compatibility; an encrypted script is always decrypted.",
              example = "true")
          Optional<Boolean> decrypt,
      CommandOptions options,
      Language language) {

    Spec {
      CommandOptions.rejectInlineArguments(cmd.name());
      if (options.stdin().isPresent()) {
        throw new IllegalArgumentException("must not have \"stdin\"");
      }
    }

    /** The arguments for the script on the host. */
    List<String> words() {
      List<String> words = new ArrayList<>(QuotedWords.split(cmd.name()));
      words.set(0, executable.orElse(""));
      return words;
    }
  }

  private static final String NAME = "script";

  private static final ShellScript RUN =
      ShellScript.of(ScriptModule.class, "script-run.sh").with("SYSTEM_PATH", Command.SYSTEM_PATH);

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
            "script", Spec.class, "Copies a script to the host, runs it there and removes it.")
        .with(ModuleTrait.TAKES_COMMAND_LINE);
  }

  @Override
  public CommandInvocation invocation(Spec spec) {
    return new CommandInvocation(
        RUN.command(spec.words().toArray(String[]::new)),
        spec.options(),
        Value.text(spec.cmd().name()));
  }

  @Override
  public Plan<CommandState> plan(Spec spec, CommandState state) {
    CommandInvocation invocation = invocation(spec);
    Plan<CommandState> plan = invocation.plan(state);
    if (plan instanceof Plan.Action<CommandState>(var _, var verdict)) {
      FileTree files =
          new FileTree(
              spec.cmd().name(),
              List.of(
                  new FileTree.Entry.File(NAME, ((FileSource.Upload) spec.cmd()).content(), true)));
      return new Plan.Action<>(
          List.of(
              Change.of(
                  NAME,
                  "not run",
                  "run",
                  new Step.Pipe(invocation.command(), new StreamSource.Archive(files)))),
          verdict);
    }
    return plan;
  }

  @Override
  public Map<String, Value> result(Spec spec, CommandState state, List<Exec> ran) {
    return AnsibleRule.CREATES_SKIPS.appliesTo(spec.language())
            && ran.isEmpty()
            && state instanceof CommandState.NotDue(String why)
        ? Map.of("skipped", Value.bool(true), "msg", Value.text("skipped, since " + why))
        : InvocationModule.super.result(spec, state, ran);
  }
}
