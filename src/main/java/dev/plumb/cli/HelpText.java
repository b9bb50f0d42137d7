package dev.plumb.cli;

import dev.plumb.cli.option.Flags;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.UsageMessageSpec;

/**
 * The text of {@code --help}: commands and options in groups, the daily ones first. The short form
 * has only the names of the others, so a script that searches it for one still finds it.
 */
final class HelpText {

  /** Fewer options are easier to read as one list. */
  private static final int MANY_OPTIONS = 20;

  private static final int WIDTH = 100;

  private static final List<Group> COMMANDS =
      List.of(
          new Group("Daily work", true, "up status check apply plan undo prune adopt runs run"),
          new Group("Writing playbooks", true, "init doc lint test vault"),
          new Group("Hosts and variables", false, "inventory vars facts"),
          new Group("Ansible", false, "ansible-playbook convert"),
          new Group("The cluster and the lab", false, "graph lab"),
          new Group("Operation", false, "watch record unlock warm fleet worker"),
          new Group("Other commands", false, ""));

  private static final List<Group> OPTIONS =
      List.of(
          new Group(
              "Common options",
              true,
              "--inventory --limit --check --diff --extra-vars --tags --skip-tags --verbose --help"),
          new Group("Options of this command", true, ""),
          new Group("Saved plans", false, "--allow-declared --allow-unknown --approve --reviewed"),
          new Group(
              "Checks",
              false,
              "--validate --no-validate --run-queries --read-only-task --syntax-check"),
          new Group(
              "Runs",
              false,
              "--start-at-task --step --force-handlers --no-lookahead --no-safe --allow-older --settle --keep-undo"),
          new Group(
              "Output",
              false,
              "--report --format --live --profile --color --no-color --keep-runs --list-hosts --list-tasks --list-tags"),
          new Group(
              "Connections",
              false,
              "--user --private-key --become --become-user --become-method --connection --host-keys --forks --timeout --lock-timeout --warm --fleet --relay --ssh-common-args --ssh-extra-args"),
          new Group(
              "Passwords",
              false,
              "--ask-pass --ask-become-pass --ask-vault-pass --connection-password-file --become-password-file --vault-password-file --vault-id"),
          new Group(
              "Ansible",
              false,
              "--ansible --ansible-content --ansible-plugins --roles-path --module-path --flush-cache --scp-extra-args --sftp-extra-args"));

  /**
   * @param isDaily whether the short form describes its members
   * @param names empty for all that no other group has
   */
  private record Group(String heading, boolean isDaily, String names) {

    <T> List<T> members(Function<String, Optional<T>> find) {
      return Stream.of(names.split(" "))
          .filter(name -> !name.isEmpty())
          .flatMap(name -> find.apply(name).stream())
          .toList();
    }
  }

  private HelpText() {}

  /**
   * @param describesAll false for the short form
   */
  static String of(CommandLine command, boolean describesAll) {
    if (!command.getSubcommands().isEmpty()) {
      command
          .getHelpSectionMap()
          .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, help -> commands(help, describesAll));
    } else if (command.getCommandSpec().options().size() > MANY_OPTIONS) {
      command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
      command
          .getHelpSectionMap()
          .put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, help -> options(help, describesAll));
    }
    return command.getUsageMessage(Help.Ansi.OFF).stripTrailing();
  }

  private static String commands(Help help, boolean describesAll) {
    return grouped(
        COMMANDS,
        List.copyOf(help.subcommands().values()),
        name -> Optional.ofNullable(help.subcommands().get(name)),
        members -> {
          Map<String, Help> named = new LinkedHashMap<>();
          members.forEach(each -> named.put(each.commandSpec().name(), each));
          return help.commandList(named);
        },
        each -> each.commandSpec().name(),
        describesAll ? "" : "More commands:");
  }

  private static String options(Help help, boolean describesAll) {
    List<OptionSpec> shown =
        help.commandSpec().options().stream().filter(option -> !option.hidden()).toList();
    return grouped(
        OPTIONS,
        shown,
        name -> Optional.ofNullable(help.commandSpec().findOption(name)),
        members ->
            help.optionListExcludingGroups(
                members, help.createDefaultLayout(), null, help.parameterLabelRenderer()),
        Flags::name,
        describesAll
            ? ""
            : "More options, which \"plumb help %s --all\" describes:"
                .formatted(help.commandSpec().name()));
  }

  /**
   * @param more the heading of the groups that are not described; empty to describe all
   */
  private static <T> String grouped(
      List<Group> groups,
      List<T> all,
      Function<String, Optional<T>> find,
      Function<List<T>, String> format,
      Function<T, String> name,
      String more) {
    List<T> others = new ArrayList<>(all);
    groups.forEach(group -> others.removeAll(group.members(find)));
    StringBuilder text = new StringBuilder();
    StringBuilder named = new StringBuilder();
    for (Group group : groups) {
      List<T> members = group.names.isEmpty() ? others : group.members(find);
      if (members.isEmpty()) {
        continue;
      }
      if (group.isDaily || more.isEmpty()) {
        text.append("\n" + group.heading + ":\n" + format.apply(new ArrayList<>(members)));
      } else {
        named.append(wrapped(group.heading, members.stream().map(name).toList()));
      }
    }
    return text + (named.isEmpty() ? "" : "\n" + more + "\n" + named);
  }

  private static String wrapped(String heading, List<String> names) {
    StringBuilder text = new StringBuilder("  " + heading + ":");
    for (String name : names) {
      if (text.length() - text.lastIndexOf("\n") + name.length() > WIDTH) {
        text.append("\n   ");
      }
      text.append(' ').append(name);
    }
    return text + "\n";
  }
}
