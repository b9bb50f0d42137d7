package dev.plumb.cli.run;

import dev.plumb.builtin.facts.SetupModule;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.TextDecoder;
import dev.plumb.engine.Engine;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.prepare.StaticChecks;
import dev.plumb.engine.session.Connector;
import dev.plumb.language.function.ControllerAccess;
import dev.plumb.language.template.TemplateTraps;
import dev.plumb.language.template.Templates;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.catalog.Modules;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.project.playbook.read.PlaybookLoader;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Target;
import dev.plumb.tool.convert.Converter;
import dev.plumb.tool.history.GitCheckout;
import dev.plumb.transport.ControlMachine;
import dev.plumb.transport.HostConnection;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.ShellHost;
import dev.plumb.transport.local.LocalHost;
import dev.plumb.transport.shell.Timeouts;
import dev.plumb.transport.ssh.SshHosts;
import dev.plumb.transport.ssh.algorithm.HeadStart;
import dev.plumb.value.Bytes;
import dev.plumb.value.Redaction;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import dev.plumb.yaml.Decryption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;

/** Connects the parts: the only class that knows the implementation of each. */
public final class Wiring {

  /** The events of an engine that only examines a project; its caller reports the problems. */
  private static final EventSink SILENT = _ -> {};

  private Wiring() {}

  /** Starts to load what every SSH connection needs. It contacts no host. */
  public static void prepareConnections() {
    HeadStart.begin();
  }

  public static Engine engine(
      ModuleRegistry modules,
      EventSink events,
      ProcessEnvironment environment,
      Decryption decryption,
      ProjectOptions project) {
    return engine(
        modules,
        events,
        environment,
        decryption,
        project,
        new LocalControllerAccess(environment, decryption),
        connector(environment, project));
  }

  static Engine engine(
      ModuleRegistry modules,
      EventSink events,
      ProcessEnvironment environment,
      Decryption decryption,
      ProjectOptions project,
      Connector connector) {
    return engine(
        modules,
        events,
        environment,
        decryption,
        project,
        new LocalControllerAccess(environment, decryption),
        connector);
  }

  /** Returns a connector that ignores the user's ssh configuration, which may name jump hosts. */
  static Connector labConnector() {
    OutputMemory memory = new OutputMemory();
    Path nowhere = Path.of("/nonexistent");
    SshHosts ssh =
        new SshHosts(
            new ControlMachine("root", nowhere, nowhere, Map.of(), _ -> Optional.empty()),
            memory,
            _ -> {});
    return target ->
        target.kind() == Target.Kind.SSH ? ssh.to(target) : new LocalHost(target, memory);
  }

  /**
   * Returns the engine of lint. Ansible content is often foreign and unread, so it runs no command
   * and requests no URL.
   *
   * @param warnings receives what only a rendering finds, from several threads
   */
  public static Engine lintEngine(
      ModuleRegistry modules,
      ProcessEnvironment environment,
      Decryption decryption,
      ProjectOptions project,
      Consumer<Diagnostic> warnings) {
    return engine(
        modules,
        SILENT,
        environment,
        decryption,
        project,
        project.ansible().isPresent()
            ? LocalControllerAccess.withoutCommandsAndUrls(environment, decryption)
            : new LocalControllerAccess(environment, decryption),
        connector(environment, project),
        warnings);
  }

  /** Returns an engine that only renders: its templates run no command and request no URL. */
  public static Engine offlineEngine(
      ModuleRegistry modules,
      ProcessEnvironment environment,
      Decryption decryption,
      ProjectOptions project) {
    return engine(
        modules,
        SILENT,
        environment,
        decryption,
        project,
        LocalControllerAccess.withoutCommandsAndUrls(environment, decryption),
        connector(environment, project));
  }

  private static Engine engine(
      ModuleRegistry modules,
      EventSink events,
      ProcessEnvironment environment,
      Decryption decryption,
      ProjectOptions project,
      ControllerAccess access,
      Connector connector) {
    Consumer<Diagnostic> print = warnOnce(environment);
    return engine(
        modules,
        events,
        environment,
        decryption,
        project,
        access,
        connector,
        warning -> {
          if (!events.equals(SILENT)) {
            print.accept(warning);
          }
        });
  }

  private static Engine engine(
      ModuleRegistry modules,
      EventSink events,
      ProcessEnvironment environment,
      Decryption decryption,
      ProjectOptions project,
      ControllerAccess access,
      Connector connector,
      Consumer<Diagnostic> warnings) {
    return new Engine(
        modules,
        SetupModule::isFact,
        templates(access, project, warnings),
        connector,
        events,
        steadyClock(),
        environment.redaction(),
        (text, place) -> decrypt(text, place, decryption),
        Features::attach);
  }

  public static Templates templates(ControllerAccess access, ProjectOptions project) {
    return templates(access, project, _ -> {});
  }

  private static Templates templates(
      ControllerAccess access, ProjectOptions project, Consumer<Diagnostic> warnings) {
    Templates templates =
        new Templates(access, Wiring::translated, new TemplateTraps(project.skipped(), warnings));
    return project.ansible().isPresent()
        ? templates.with(project.ansible().get().jinjaPlugins())
        : templates;
  }

  /** Returns an environment whose SSH connections the workers of a fleet make. */
  static ProcessEnvironment relaying(
      ProcessEnvironment environment, HostConnection.Factory workers) {
    OutputMemory memory = new OutputMemory();
    Consumer<Diagnostic> warnings = warnOnce(environment);
    return environment.withConnections((target, _) ->
        new ShellHost(target, workers.to(target, warnings), Timeouts.DEFAULT, memory));
  }

  /** Returns how a worker connects for submitters. It reads its keys again for each connection. */
  public static HostConnection.Factory relayedConnections(ProcessEnvironment worker) {
    ControlMachine machine = ControlMachine.local(worker.variables(), _ -> Optional.empty());
    return (target, warnings) ->
        new SshHosts(machine, new OutputMemory(), warnings).connection(target, Timeouts.DEFAULT);
  }

  /**
   * Returns an engine for a part of a run that any worker of a fleet could do: it uses nothing of
   * its machine but the files of the project.
   */
  public static Engine fleetEngine(
      ModuleRegistry modules,
      EventSink events,
      ProcessEnvironment environment,
      HostOptions hosts,
      ProjectAccess access) {
    return engine(
        modules,
        events,
        environment,
        hosts.vault(),
        hosts.project(),
        access,
        access.restrict(connector(environment, hosts.project())));
  }

  /** Decrypts a file that a task uses. Each line of it is secret. */
  static String decrypt(String text, Place place, Decryption decryption) {
    Diagnostics problems = new Diagnostics();
    Optional<String> plain = decryption.decrypt(text, place, problems);
    problems.throwIfErrors();
    String content = plain.orElseThrow();
    Bytes masked = Bytes.utf8(content.substring(0, Math.min(content.length(), Redaction.MAX_FILE)));
    String lines;
    try {
      lines = TextDecoder.decode(masked.toArray());
    } catch (TextDecoder.NotTextException _) {
      // A vault can hold any bytes.
      lines = masked.utf8();
    }
    lines.lines().map(Secret::of).forEach(decryption::registerSecret);
    return content;
  }

  /** Returns a clock that is set once: durations do not depend on corrections of the time. */
  private static Clock steadyClock() {
    Instant start = Instant.now();
    long began = System.nanoTime();
    InstantSource steady = () -> start.plusNanos(System.nanoTime() - began);
    return steady.withZone(ZoneOffset.UTC);
  }

  static Connector connector(ProcessEnvironment environment, ProjectOptions project) {
    OutputMemory memory = new OutputMemory();
    SshHosts ssh =
        new SshHosts(
            ControlMachine.local(environment.variables(), text -> askSecret(environment, text)),
            memory,
            warnOnce(environment));
    return connector(
        environment,
        project,
        memory,
        target -> environment.connections().get(target, () -> ssh.to(target)));
  }

  private static Connector connector(
      ProcessEnvironment environment,
      ProjectOptions project,
      OutputMemory memory,
      Function<Target, RemoteHost> ssh) {
    return new Connector() {
      @Override
      public RemoteHost to(Target target) {
        if (target.kind() != Target.Kind.SSH) {
          return new LocalHost(target, memory);
        }
        AnsibleSettings.refuseJumpHosts(project, environment);
        return ssh.apply(target);
      }

      @Override
      public String ask(String text, boolean hidden) {
        return askUser(environment, text, hidden);
      }

      @Override
      public boolean canAsk(Language language) {
        return language == Language.JINJA2 || environment.prompter().isInteractive();
      }
    };
  }

  private static Consumer<Diagnostic> warnOnce(ProcessEnvironment environment) {
    // The apply of a plan is several runs.
    return warning -> {
      if (environment.warned().add(warning)) {
        environment.printError(printer -> printer.print(List.of(warning)) + "\n");
      }
    };
  }

  /** A task of Ansible content that asks continues without a terminal. */
  private static String askUser(ProcessEnvironment environment, String text, boolean hidden) {
    Optional<String> answer =
        hidden
            ? askSecret(environment, text + ": ").map(Secret::reveal)
            : environment.prompter().prompt(text + ": ", false);
    if (answer.isEmpty()) {
      Diagnostic warning =
          Diagnostic.warning(
              "No terminal to ask on",
              Place.NONE,
              "The run continues without an answer to: " + text);
      environment.printError(printer -> printer.print(List.of(warning)) + "\n");
    }
    return answer.orElse("");
  }

  private static Optional<Secret> askSecret(ProcessEnvironment environment, String text) {
    Optional<Secret> typed = environment.prompter().prompt(text, true).map(Secret::of);
    typed.ifPresent(environment.redaction()::register);
    return typed;
  }

  public static List<Playbook> playbooks(
      List<Path> files,
      ModuleRegistry modules,
      Decryption decryption,
      ProjectOptions project,
      Map<String, Value> extraVars) {
    return playbooks(files, modules, decryption, project, extraVars, ControllerAccess.NONE);
  }

  /**
   * @param outside what templates may use that are rendered before the run
   */
  public static List<Playbook> playbooks(
      List<Path> files,
      ModuleRegistry modules,
      Decryption decryption,
      ProjectOptions project,
      Map<String, Value> extraVars,
      ControllerAccess outside) {
    files.forEach(file -> requireFile(file));
    return new PlaybookLoader(
            modules,
            project.layout(),
            decryption,
            EarlyVars.templates(extraVars, () -> templates(outside, project), outside.paths()))
        .load(
            files,
            readable ->
                new StaticChecks(modules, templates(outside, project), false)
                    .checkReadable(readable));
  }

  /** plumb's own modules. */
  public static ModuleRegistry modules() {
    return new ModuleRegistry(Modules.all());
  }

  private static void requireFile(Path file) {
    if (!Files.exists(file)) {
      throw new BadInputException("Playbook not found", "The file " + file + " does not exist.");
    }
  }

  /** A reference to the converter itself would load classes of Jinja2 in every run. */
  private static Optional<String> translated(String jinja) {
    return Converter.suggestion(jinja);
  }

  public static GitCheckout checkout(
      List<Playbook> playbooks, HostOptions hosts, ProcessEnvironment environment) {
    return new GitCheckout(
        playbooks,
        directory -> ProjectSettings.projectName(directory, environment),
        hosts.inventory(),
        hosts.words().contains("--lab") || hosts.words().contains("--lab-name")
            ? List.of()
            : Inventories.sourcesOrNone(List.of(), Inventories.DEFAULT, environment),
        environment);
  }
}
