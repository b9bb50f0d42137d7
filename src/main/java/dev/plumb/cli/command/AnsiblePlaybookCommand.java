package dev.plumb.cli.command;

import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.engine.prepare.CertainFailures;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.ansible.AnsibleProject;
import dev.plumb.project.playbook.Play;
import dev.plumb.report.terminal.AnsibleRecap;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;

/**
 * {@code plumb ansible-playbook}: an apply of an Ansible project with the options, statuses and
 * recap of ansible-playbook.
 *
 * @param parser reads a command line that starts with a command
 */
public record AnsiblePlaybookCommand(Function<List<String>, ParseResult> parser)
    implements Subcommand<ParseResult> {
  public static final String NAME = "ansible-playbook";

  /** Ansible's status for a failed task, and for bad usage. */
  public static final int FAILED = 2;

  private static final int ERROR = 1;
  private static final int UNREACHABLE_OR_UNPARSED = 4;
  private static final int INTERRUPTED = 99;

  @Override
  public Usage usage() {
    return new Usage(
        NAME, "Run an Ansible project with the options and exit statuses of ansible-playbook.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(spec, "0..*", "PLAYBOOK", "Playbooks to apply.");
    Flags.flag(spec, "Change nothing; differences lead to exit status 0.", "-C", "--check");
    Flags.flag(spec, "Print the version of Ansible that plumb follows, and its own.", "--version");
    PlaybookCommand.declareRun(spec);
    spec.parser().abbreviatedOptionsAllowed(true);
  }

  @Override
  public List<String> defaults(ParseResult given, ProcessEnvironment environment) {
    return List.of();
  }

  @Override
  public ParseResult options(ParseResult given, ProcessEnvironment environment) {
    if (Flags.positionals(given).isEmpty() && !Flags.has(given, "--version")) {
      throw new ParameterException(
          given.commandSpec().commandLine(), "Missing required parameter: 'PLAYBOOK'");
    }
    return given;
  }

  @Override
  public int run(ParseResult given, ProcessEnvironment environment) {
    if (Flags.has(given, "--version")) {
      environment
          .out()
          .println(
              "plumb-playbook [core "
                  + AnsibleProject.RELEASE
                  + "]\n  plumb "
                  + ProcessEnvironment.version());
      return 0;
    }
    try {
      return apply(asApply(given), environment.withPrompter(new AnsiblePrompts(environment)));
    } catch (BadInputException e) {
      environment.printError(
          printer -> printer.print(e.diagnostics(), ProblemKind.consequence(e.diagnostics())));
      return e.diagnostics().stream().anyMatch(each -> each.isError() && each.place().known())
          ? UNREACHABLE_OR_UNPARSED
          : ERROR;
    }
  }

  /** The run is recorded as an apply, so that it can be resumed as one. */
  private static List<String> asApply(ParseResult given) {
    List<String> words =
        new ArrayList<>(List.of("apply", "--ansible", "--ansible-plugins", HostOptions.AS_ANSIBLE));
    for (OptionSpec option : new LinkedHashSet<>(given.matchedOptions())) {
      String name = Flags.name(option);
      if (option.arity().max() == 0) {
        words.addAll(Collections.nCopies(Flags.count(given, name), name));
      } else {
        option.originalStringValues().forEach(value -> words.addAll(List.of(name, value)));
      }
    }
    words.add("--");
    words.addAll(Flags.positionals(given));
    return words;
  }

  private int apply(List<String> words, ProcessEnvironment environment) {
    PlaybookCommand apply = new PlaybookCommand.Apply();
    words.addAll(1, apply.defaults(parser.apply(words), environment));
    // What would give another result or status than Ansible's needs its option or setting.
    Stream.of("safe", "validate")
        .filter(name -> !words.contains("--" + name) && !words.contains("--no-" + name))
        .forEach(name -> words.add(1, "--no-" + name));
    AnsibleRecap recap = new AnsibleRecap();
    PlaybookCommand.Options options = apply.options(parser.apply(words), environment);
    if (options.listing().equals(Optional.of("--syntax-check"))) {
      requireKnownModules(options, environment);
    }
    int status =
        apply.run(
            options,
            environment,
            playbooks -> {
              playbooks.stream()
                  .flatMap(playbook -> playbook.plays().stream())
                  .filter(Play::gatherFacts)
                  .forEach(play -> recap.countFacts(play.place()));
              return List.of(recap);
            });
    if (status == ExitStatus.INTERRUPTED.number()) {
      return INTERRUPTED;
    }
    if (recap.hasUnreachableHost()) {
      return UNREACHABLE_OR_UNPARSED;
    }
    return status == ExitStatus.DONE.number() || status == ExitStatus.DIFFERS.number() ? 0 : FAILED;
  }

  /** Ansible's syntax check fails for an unknown module or keyword. */
  private static void requireKnownModules(
      PlaybookCommand.Options options, ProcessEnvironment environment) {
    ModuleRegistry modules =
        RunModules.registry(options.playbooks(), options.hosts().project(), environment);
    CertainFailures.refuse(
        CertainFailures.onAnyHost(
            PlaybookCommand.playbooks(options, modules, environment),
            modules,
            Wiring.templates(ControllerAccess.NONE, options.hosts().project())));
  }
}
