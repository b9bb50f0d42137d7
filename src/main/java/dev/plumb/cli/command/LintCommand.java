package dev.plumb.cli.command;

import dev.plumb.cli.option.ExtraVars;
import dev.plumb.cli.option.Flags;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.VaultDecryption;
import dev.plumb.cli.run.Inventories;
import dev.plumb.cli.run.PlaybookListing;
import dev.plumb.cli.run.RunModules;
import dev.plumb.cli.run.VariableChecks;
import dev.plumb.cli.run.VarsPrompts;
import dev.plumb.cli.run.Wiring;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.LintRule;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.diagnostic.Severity;
import dev.plumb.engine.Engine;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.prepare.CertainFailures;
import dev.plumb.engine.vars.ConnectionRules;
import dev.plumb.engine.vars.VariableRules;
import dev.plumb.json.JsonWriter;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.catalog.ReplacedCommands;
import dev.plumb.project.inventory.LiveInventory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.report.AnnotationReport;
import dev.plumb.report.DiagnosticPrinter;
import dev.plumb.report.TextStyle;
import dev.plumb.tool.lint.Lint;
import dev.plumb.tool.lint.OverriddenVariables;
import dev.plumb.value.Redaction;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParseResult;

/** {@code plumb lint}: reports errors and warnings that can be found without a host. */
public final class LintCommand implements Subcommand<LintCommand.Options> {

  /** The options of the command. */
  public record Options(
      List<Path> playbooks,
      List<String> inventory,
      Map<String, Value> extraVars,
      VaultDecryption vault,
      ProjectOptions project,
      VariableRules variables,
      String format,
      boolean strict,
      List<LintRule> failing,
      boolean listTasks) {}

  @Override
  public Usage usage() {
    return new Usage(
        "lint", "Report errors and warnings in playbooks without connecting to any host.");
  }

  @Override
  public void declare(CommandSpec spec) {
    Flags.positional(
        spec,
        "0..*",
        "PLAYBOOK",
        "Playbooks, roles, or directories of these" + MainPlaybook.DEFAULT);
    Flags.values(
        spec,
        "FILE",
        "Check this inventory as well, and the playbooks for each of its hosts: undefined variables, missing files.",
        "-i",
        "--inventory");
    ProjectOptions.declare(spec);
    ExtraVars.declare(spec);
    VaultDecryption.declare(spec);
    Flags.value(spec, "FORMAT", "text (default), json, or github.", "--format");
    Flags.values(
        spec,
        "RULE",
        "Do not report findings of this rule (docs/reference/lint.md).",
        "--skip-rule");
    Flags.flag(spec, "Exit with status 5 on warnings too.", "--strict");
    Flags.values(spec, "RULE", "Exit with status 5 on warnings of this rule.", "--fail-on-rule");
    Flags.flag(spec, "List the tasks as well.", "--list-tasks");
    WarmCommand.declareOption(spec);
  }

  @Override
  public List<String> implied(ParseResult given, ProcessEnvironment environment) {
    return MainPlaybook.unlessNamed(given, environment);
  }

  @Override
  public Options options(ParseResult given, ProcessEnvironment environment) {
    String format = Flags.text(given, "--format").orElse("text");
    if (!List.of("text", "json", "github").contains(format)) {
      throw Flags.invalid("--format", "must be text, json or github, but is \"" + format + "\"");
    }
    Flags.using("--skip-rule", () -> rules(Flags.all(given, "--skip-rule")));
    VaultDecryption vault = VaultDecryption.read(given, environment);
    ProjectOptions project = ProjectOptions.read(given, environment);
    return new Options(
        Flags.positionals(given).stream()
            .map(Path::of)
            .flatMap(path -> LintTargets.in(path).stream())
            .toList(),
        HostOptions.inventory(given),
        ExtraVars.read(Flags.all(given, "--extra-vars"), environment, vault, project.language()),
        vault,
        project,
        project.variableRules(given, false),
        format,
        Flags.has(given, "--strict"),
        rules(Flags.all(given, "--fail-on-rule")),
        Flags.has(given, "--list-tasks"));
  }

  @Override
  public int run(Options options, ProcessEnvironment environment) {
    Set<Diagnostic> found = new LinkedHashSet<>();
    ModuleRegistry modules =
        collectProblems(
            () ->
                RunModules.registry(
                    options.playbooks().stream().map(LintTargets::asPlaybook).toList(),
                    options.project(),
                    environment),
            Wiring.modules(),
            found);
    // With a broken module its tasks would look wrong too.
    List<Playbook> playbooks =
        found.isEmpty()
            ? collectProblems(
                () ->
                    Wiring.playbooks(
                        options.playbooks(),
                        modules,
                        options.vault(),
                        options.project(),
                        options.extraVars()),
                List.of(),
                found)
            : List.of();
    playbooks.forEach(playbook -> found.addAll(playbook.warnings()));
    Queue<Diagnostic> rendered = new ConcurrentLinkedQueue<>();
    Engine engine =
        Wiring.lintEngine(modules, environment, options.vault(), options.project(), rendered::add);
    List<Diagnostic> known =
        collectProblems(() -> engine.staticProblems(playbooks), List.of(), found);
    found.addAll(known);
    Redaction redaction = environment.redaction();
    Templates templates = Wiring.templates(ControllerAccess.NONE, options.project());
    Lint lint =
        new Lint(
            modules,
            ReplacedCommands::module,
            redaction::hasSecret,
            templates::checkFile,
            templates::checkJinja);
    found.addAll(lint.check(playbooks));
    found.addAll(lint.checkVariables(options.extraVars().values()));
    if (options.inventory().isEmpty()) {
      found.addAll(
          new VariableChecks(
                  playbooks,
                  List.of(),
                  options.extraVars(),
                  options.project().skipped(),
                  environment)
              .forLint());
    }
    if (!options.inventory().isEmpty()) {
      found.addAll(
          collectProblems(
              () -> checkHosts(playbooks, known, engine, lint, options, environment),
              List.<Diagnostic>of(),
              found));
    } else if (options.project().ansible().isPresent()) {
      found.addAll(
          CertainFailures.onAnyHost(
              playbooks, modules, Wiring.templates(ControllerAccess.NONE, options.project())));
    }
    rendered.stream().filter(warning -> LintRule.of(warning).isPresent()).forEach(found::add);
    found.removeIf(problem -> options.project().skipped().contain(problem, Place.NONE));
    List<Diagnostic> sorted = new ArrayList<>(JinjaProblems.condensed(eachOnce(found)));
    sorted.sort(
        Comparator.comparing((Diagnostic d) -> d.place().source().name())
            .thenComparingInt(d -> d.place().line())
            .thenComparingInt(d -> d.place().column()));
    if (options.listTasks()) {
      PlaybookListing.tasks(playbooks, RunOptions.of(Mode.CHECK), environment.out());
    }
    if (options.format().equals("text")) {
      // The printer itself removes control characters.
      environment
          .screen()
          .print(text(CertainFailures.withoutRepetitions(sorted), environment.style()));
      environment.screen().flush();
    } else {
      (options.format().equals("github") ? environment.annotations() : environment.out())
          .print(
              annotations(
                  options.format().equals("json")
                      ? CertainFailures.first(sorted)
                      : CertainFailures.withoutRepetitions(sorted),
                  options.format()));
    }
    boolean failed =
        sorted.stream().anyMatch(d -> d.severity() == Severity.ERROR || failsFor(d, options));
    return (failed ? ExitStatus.BAD_INPUT : ExitStatus.DONE).number();
  }

  /** Keeps one report of each mistake: an error rather than a warning. */
  private static List<Diagnostic> eachOnce(Set<Diagnostic> found) {
    Map<List<Object>, Diagnostic> once = new LinkedHashMap<>();
    found.forEach(problem ->
        once.merge(
            ProblemKind.identity(problem),
            problem,
            (first, later) -> later.isError() && !first.isError() ? later : first));
    Set<String> failing =
        found.stream()
            .filter(Diagnostic::isError)
            .map(problem -> problem.place().source().text())
            .collect(Collectors.toSet());
    return once.values().stream()
        .filter(problem ->
            !LintRule.of(problem).equals(Optional.of(LintRule.INVALID_TEMPLATE))
                || !failing.contains(problem.place().source().text()))
        .toList();
  }

  private static <T> T collectProblems(Supplier<T> work, T otherwise, Set<Diagnostic> found) {
    try {
      return work.get();
    } catch (BadInputException e) {
      found.addAll(e.diagnostics());
      return otherwise;
    } catch (UnknownValueException e) {
      found.add(
          Diagnostic.warning(
              "Tasks not checked for hosts",
              Place.NONE,
              "The hosts of a play or their connection depend on a value that is unknown without a run: "
                  + e.getMessage()
                  + "."));
      return otherwise;
    }
  }

  /** Returns what is wrong with the inventory, and with the playbooks for its hosts. */
  private static List<Diagnostic> checkHosts(
      List<Playbook> playbooks,
      List<Diagnostic> known,
      Engine engine,
      Lint lint,
      Options options,
      ProcessEnvironment environment) {
    LiveInventory inventory =
        Inventories.load(
            options.inventory(),
            "",
            options.playbooks(),
            options.vault(),
            options.project(),
            environment);
    List<Diagnostic> found = new ArrayList<>();
    inventory.current().vars().values().forEach(vars -> found.addAll(ConnectionRules.check(vars)));
    // Hosts share the values of their groups.
    Set<Value> values = Collections.newSetFromMap(new IdentityHashMap<>());
    inventory.current().vars().values().forEach(vars -> values.addAll(vars.values()));
    found.addAll(lint.checkVariables(values));
    found.addAll(
        new VariableChecks(
                playbooks,
                inventory.current().vars().values(),
                options.extraVars(),
                options.project().skipped(),
                environment)
            .forLint());
    Templates templates = Wiring.templates(ControllerAccess.NONE, options.project());
    // Syntax errors come with the check of a host, which knows whether a task renders the value.
    values.stream()
        .filter(value -> value.place().language() == Language.FREEMARKER)
        .flatMap(value -> templates.check(value).stream())
        .filter(problem -> LintRule.of(problem).isPresent())
        .forEach(found::add);
    found.addAll(
        OverriddenVariables.in(
            inventory.groupLayers(), options.project().layout().mergesMappings()));
    found.addAll(
        engine.problems(
            VarsPrompts.unanswered(playbooks),
            inventory,
            RunOptions.of(Mode.CHECK).withExtraVars(options.extraVars()).with(options.variables()),
            known));
    return found;
  }

  private static String text(List<Diagnostic> found, TextStyle style) {
    return found.isEmpty()
        ? "No problems found.\n"
        : new DiagnosticPrinter(style).print(withRules(found), "");
  }

  private static String annotations(List<Diagnostic> found, String format) {
    return format.equals("json")
        ? JsonWriter.readable(Value.list(found.stream().map(LintCommand::json).toList())) + "\n"
        : withRules(found).stream().map(AnnotationReport::github).collect(Collectors.joining());
  }

  /** Adds the names of the rules, which comments and plumb.yml use, to the summaries. */
  private static List<Diagnostic> withRules(List<Diagnostic> found) {
    return found.stream()
        .map(problem ->
            LintRule.of(problem)
                .map(rule ->
                    new Diagnostic(
                        problem.severity(),
                        problem.summary() + " [" + rule.id() + "]",
                        problem.place(),
                        problem.context(),
                        problem.detail()))
                .orElse(problem))
        .toList();
  }

  private static Value json(Diagnostic problem) {
    Map<String, Value> fields = new LinkedHashMap<>();
    fields.put("severity", Value.text(severity(problem)));
    fields.put("rule", Value.text(LintRule.of(problem).map(LintRule::id).orElse("")));
    fields.put("summary", Value.text(problem.summary()));
    fields.put("file", Value.text(problem.place().source().name()));
    fields.put("line", Value.number(problem.place().line()));
    fields.put("column", Value.number(problem.place().column()));
    fields.put("context", Value.text(problem.context()));
    fields.put("detail", Value.text(problem.detail()));
    return Value.map(fields);
  }

  private static String severity(Diagnostic problem) {
    return problem.severity() == Severity.ERROR ? "error" : "warning";
  }

  private static boolean failsFor(Diagnostic warning, Options options) {
    return options.strict() || LintRule.of(warning).filter(options.failing()::contains).isPresent();
  }

  private static List<LintRule> rules(List<String> ids) {
    Diagnostics problems = new Diagnostics();
    ids.stream()
        .filter(id -> !LintRule.isAccepted(id))
        .forEach(id -> problems.addError("Unknown rule", LintRule.unknown(id)));
    problems.throwIfErrors();
    return ids.stream().flatMap(id -> LintRule.named(id).stream()).toList();
  }
}
