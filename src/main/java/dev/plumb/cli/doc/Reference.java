package dev.plumb.cli.doc;

import dev.plumb.cli.command.PlaybookCommand;
import dev.plumb.cli.command.Subcommand;
import dev.plumb.cli.command.Verb;
import dev.plumb.cli.option.HostOptions;
import dev.plumb.cli.option.ProjectOptions;
import dev.plumb.cli.option.ProjectSettings;
import dev.plumb.cli.option.ReportOptions;
import dev.plumb.cli.option.VaultDecryption;
import dev.plumb.process.ExitStatus;
import dev.plumb.report.MarkdownReport;
import dev.plumb.report.terminal.LogProgress;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

/** The commands, exit statuses, settings, variables and files of plumb, for each form of manual. */
public final class Reference {

  /** A term and its description. */
  record Item(String term, String text) {}

  /**
   * A command.
   *
   * @param items its subcommands, parameters and own options
   * @param shared the titles of the groups of options that it also has
   */
  record Page(
      String name, List<String> synopsis, String summary, List<Item> items, List<String> shared) {}

  /** A list of terms. */
  record Section(String title, String introduction, List<Item> items) {}

  private static final List<Item> VARIABLES =
      List.of(
          new Item(
              "ANSIBLE_CONFIG",
              "With --ansible: the file of Ansible's settings. Variables for single settings also apply."),
          new Item(
              "ANSIBLE_INVENTORY",
              "Inventories, separated by commas, if no option or setting names one."),
          new Item(
              "NO_COLOR", "If not empty, output has no colours unless --color always is given."),
          new Item(
              "PLUMB_FLEET_CREDENTIALS",
              "File with the NATS credentials for the broker of a fleet."),
          new Item(
              "PLUMB_FLEET_TLS",
              "File with the key and the certificates of this member of a fleet."),
          new Item("PLUMB_LAB", "Name of the lab, if there are several."),
          new Item(
              "PLUMB_LAB_CLOSED",
              "With the value yes, a lab starts without access to other networks."),
          new Item("PLUMB_LAB_DIR", "Directory of the labs (default: /var/lib/plumb-lab)."),
          new Item("PLUMB_LAB_DISK", "Size of a disk in memory for each new lab host, such as 2g."),
          new Item(
              "PLUMB_MARKDOWN_LIMIT",
              "Maximum number of characters of the markdown report (default: "
                  + MarkdownReport.DEFAULT_LIMIT
                  + ")."),
          new Item(
              "PLUMB_PROGRESS",
              "Seconds between the lines of progress of a run without a terminal (default: "
                  + LogProgress.DEFAULT_SECONDS
                  + "; for up, "
                  + LogProgress.BRING_UP_SECONDS
                  + "; 0 with --format). 0 prints none."),
          new Item("CI", "If it is set and not false, --warm auto has no effect."),
          new Item("PLUMB_PLAN_KEY", "Key that signs saved plans, instead of .plumb/plan-key."),
          new Item(
              "PLUMB_WARM",
              "With the value no, a command runs without the process that --warm left."),
          new Item(
              "JAVA_HOME",
              "JDK to run on, version 25 or later. Releases with their own runtime ignore it."),
          new Item("SSH_AUTH_SOCK", "Socket of the SSH agent."),
          new Item("VISUAL, EDITOR", "Editor for encrypted files (default: vi)."),
          new Item(
              "XDG_CACHE_HOME",
              "Parent of the probes that the next run sends ahead, and of the start-up cache if plumb's directory is not writable (default: ~/.cache)."),
          new Item("XDG_RUNTIME_DIR", "Parent of the pipes of warm processes (default: ~/.cache)."),
          new Item(
              "XDG_STATE_HOME",
              "Parent of the state of a fleet's worker (default: ~/.local/state)."));

  private static final List<Item> FILES =
      List.of(
          new Item("plumb.yml", "Settings of the project."),
          new Item("inventory/hosts.yml", "Default inventory."),
          new Item(".plumb/runs/", "Recorded runs."),
          new Item(
              ".plumb/retry", "Hosts that the last run did not finish, for --limit @.plumb/retry."),
          new Item(".plumb/plan-key", "Key that signs saved plans."),
          new Item(".plumb/used-plans", "Plans that were applied."),
          new Item(
              "/var/lib/plumb/",
              "On hosts: what was last applied, the former state for undo, pending handlers and used plans."),
          new Item("/run/plumb/lock", "On hosts: lock of the run that changes the host as root."),
          new Item("~/.local/state/plumb/", "On hosts: state and lock for users other than root."));

  /** The settings that are not the default of an option. */
  private static final Map<String, String> OTHER_SETTINGS =
      Map.of(
          ProjectSettings.HEALTH,
          "Playbook that only reads. Each of its tasks that passes before a change must pass afterwards. false also keeps plumb from asking the sites of the hosts.",
          "modules",
          "Directories of YAML modules, and jars of Java modules.",
          ProjectSettings.PROJECT,
          "Name by which hosts know the project (default: the address of its git remote).");

  private final CommandSpec plumb;

  /** A group comes before those that it includes. */
  private final List<Section> sharedOptions =
      List.of(
          options("Playbook options", PlaybookCommand::declareRun),
          options("Host options", HostOptions::declare),
          options("Report options", ReportOptions::declare),
          options("Fleet options", HostOptions::declareFleet),
          options("Project options", ProjectOptions::declare),
          options("Vault options", VaultDecryption::declare));

  /**
   * @param plumb the root command, with all commands
   */
  public Reference(CommandSpec plumb) {
    this.plumb = plumb;
  }

  String description() {
    return String.join(" ", plumb.usageMessage().description());
  }

  List<Page> commands() {
    return specs().filter(spec -> !spec.usageMessage().hidden()).map(this::page).toList();
  }

  List<Section> sections() {
    List<Section> sections = new ArrayList<>(sharedOptions.stream().map(this::own).toList());
    sections.add(
        new Section(
            "Exit status",
            "If several apply to a run, the first of 130, 3, 6, 4, 7 and 2 counts.",
            Stream.of(ExitStatus.values())
                .map(status -> new Item(String.valueOf(status.number()), meaning(status)))
                .toList()));
    sections.add(
        new Section(
            "Settings",
            "plumb.yml is a mapping of these settings. It is in the working directory, or else the"
                + " nearest one above the playbook holds, with paths relative to it. An option on the"
                + " command line overrides its setting. Use a list for an option that can be"
                + " repeated, and true for one without a value.",
            ProjectSettings.names().stream().map(this::setting).toList()));
    sections.add(new Section("Environment", "", VARIABLES));
    sections.add(
        new Section(
            "Files",
            "Relative paths are in the working directory. docs/reference/storage.md lists all that plumb stores.",
            FILES));
    return sections;
  }

  private static String meaning(ExitStatus status) {
    return switch (status) {
      case DONE -> "Success; after a check, every host is in its declared state.";
      case BUG -> "plumb could not be built or started, or has a bug.";
      case DIFFERS -> "A check found a difference, or a task whose result only an apply can show.";
      case TASK_FAILED -> "A task failed on a host.";
      case UNREACHABLE -> "A host was unreachable, or its host key was rejected.";
      case BAD_INPUT ->
          "Invalid usage, playbook, inventory or variable. Nothing was sent to any host, unless the error says that the run had started.";
      case REFUSED ->
          "A change was refused: it would endanger quorum, data or the login, the host is unsuitable, or a saved plan lacks it or is outdated, used or altered.";
      case LOCKED -> "Another run holds the lock of a host.";
      case INTERRUPTED -> "A signal or the user ended the run.";
    };
  }

  private Item setting(String name) {
    return new Item(
        name,
        ProjectSettings.option(name)
            .flatMap(option ->
                specs()
                    .flatMap(spec -> Stream.ofNullable(spec.findOption(option)))
                    .findFirst()
                    .map(found -> "Default of " + option + ". " + item(found).text()))
            .orElseGet(() -> Objects.requireNonNull(OTHER_SETTINGS.get(name), name)));
  }

  private Stream<CommandSpec> specs() {
    return plumb.subcommands().values().stream().map(CommandLine::getCommandSpec);
  }

  private Page page(CommandSpec spec) {
    List<Verb> verbs = ((Subcommand<?>) spec.userObject()).verbs();
    List<Item> items = new ArrayList<>();
    verbs.forEach(verb -> items.add(new Item(verb.synopsis(), verb.summary())));
    StringBuilder synopsis = new StringBuilder(spec.qualifiedName());
    for (PositionalParamSpec parameter : spec.positionalParameters()) {
      if (!parameter.hidden()) {
        String term = parameter.paramLabel() + (parameter.arity().max() > 1 ? "..." : "");
        items.add(new Item(term, String.join(" ", parameter.description())));
        synopsis.append(parameter.arity().min() == 0 ? " [" + term + "]" : " " + term);
      }
    }
    List<Item> options = new ArrayList<>(items(spec));
    String more = options.isEmpty() ? "" : " [OPTIONS]";
    List<String> shared = takeGroups(options, sharedOptions);
    items.addAll(options);
    return new Page(
        spec.name(),
        verbs.isEmpty()
            ? List.of(synopsis + more)
            : verbs.stream().map(verb -> synopsis + " " + verb.synopsis() + more).toList(),
        String.join(" ", spec.usageMessage().description()),
        items,
        shared);
  }

  /** Returns a group without the options of the groups that it includes. */
  private Section own(Section group) {
    List<Item> options = new ArrayList<>(group.items());
    List<String> included =
        takeGroups(
            options, sharedOptions.subList(sharedOptions.indexOf(group) + 1, sharedOptions.size()));
    return new Section(
        group.title(),
        included.isEmpty()
            ? ""
            : "These include the "
                + String.join(" and the ", included).toLowerCase(Locale.ROOT)
                + ".",
        options);
  }

  /** Removes the groups that the options have completely, and returns their titles. */
  private static List<String> takeGroups(List<Item> options, List<Section> groups) {
    List<String> titles = new ArrayList<>();
    for (Section group : groups) {
      if (options.containsAll(group.items())) {
        options.removeAll(group.items());
        titles.add(group.title());
      }
    }
    return titles;
  }

  private static Section options(String title, Consumer<CommandSpec> declaration) {
    CommandSpec spec = CommandSpec.create();
    declaration.accept(spec);
    return new Section(title, "", items(spec));
  }

  private static List<Item> items(CommandSpec spec) {
    return spec.options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp())
        .map(Reference::item)
        .toList();
  }

  private static Item item(OptionSpec option) {
    return new Item(
        String.join(", ", option.names())
            + (option.arity().max() == 0 ? "" : " " + option.paramLabel()),
        String.join(" ", option.description()));
  }
}
