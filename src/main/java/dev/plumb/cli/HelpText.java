package dev.plumb.cli;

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

/** The text of {@code --help}: commands and options in groups, the daily ones first. */
final class HelpText {
  /** Fewer options are easier to read as one list. */
  private static final int MANY_OPTIONS = 20;

  private static final List<Group> COMMANDS =
      List.of(
          new Group("Daily work", "check apply plan undo prune adopt run"),
          new Group(
              "Writing playbooks",
              "init doc lint test vault inventory vars facts ansible-playbook convert"),
          new Group("The cluster and the lab", "up status graph lab"),
          new Group("Operation", "watch runs record unlock warm fleet worker"),
          new Group("Other commands", ""));

  private static final List<Group> OPTIONS =
      List.of(
          new Group(
              "Common options",
              "--inventory --limit --check --diff --extra-vars --tags --skip-tags --verbose --help"),
          new Group("Options of this command", ""),
          new Group(
              "Output",
              "--report --format --live --profile --color --no-color --keep-runs --list-hosts --list-tasks --list-tags"),
          new Group(
              "Connections",
              "--user --private-key --become --become-user --become-method --connection --host-keys --forks --timeout --lock-timeout --warm --fleet --relay --ssh-common-args --ssh-extra-args"),
          new Group(
              "Passwords",
              "--ask-pass --ask-become-pass --ask-vault-pass --connection-password-file --become-password-file --vault-password-file --vault-id"),
          new Group(
              "Ansible",
              "--ansible --ansible-content --ansible-plugins --roles-path --module-path --flush-cache --scp-extra-args --sftp-extra-args"));

  /**
   * @param names empty for all that no other group has
   */
  private record Group(String heading, String names) {
    <T> List<T> members(Function<String, Optional<T>> find) {
      return Stream.of(names.split(" "))
          .filter(name -> !name.isEmpty())
          .flatMap(name -> find.apply(name).stream())
          .toList();
    }
  }

  private HelpText() {}

  static String of(CommandLine command) {
    if (!command.getSubcommands().isEmpty()) {
      command
          .getHelpSectionMap()
          .put(UsageMessageSpec.SECTION_KEY_COMMAND_LIST, HelpText::commands);
    } else if (command.getCommandSpec().options().size() > MANY_OPTIONS) {
      command.getCommandSpec().usageMessage().abbreviateSynopsis(true);
      command.getHelpSectionMap().put(UsageMessageSpec.SECTION_KEY_OPTION_LIST, HelpText::options);
    }
    return command.getUsageMessage(Help.Ansi.OFF).stripTrailing();
  }

  private static String commands(Help help) {
    return grouped(
        COMMANDS,
        List.copyOf(help.subcommands().values()),
        name -> Optional.ofNullable(help.subcommands().get(name)),
        members -> {
          Map<String, Help> named = new LinkedHashMap<>();
          members.forEach(each -> named.put(each.commandSpec().name(), each));
          return help.commandList(named);
        });
  }

  private static String options(Help help) {
    List<OptionSpec> shown =
        help.commandSpec().options().stream().filter(option -> !option.hidden()).toList();
    return grouped(
        OPTIONS,
        shown,
        name -> Optional.ofNullable(help.commandSpec().findOption(name)),
        members ->
            help.optionListExcludingGroups(
                members, help.createDefaultLayout(), null, help.parameterLabelRenderer()));
  }

  private static <T> String grouped(
      List<Group> groups,
      List<T> all,
      Function<String, Optional<T>> find,
      Function<List<T>, String> format) {
    List<T> others = new ArrayList<>(all);
    groups.forEach(group -> others.removeAll(group.members(find)));
    StringBuilder text = new StringBuilder();
    for (Group group : groups) {
      List<T> members = group.names.isEmpty() ? others : group.members(find);
      if (!members.isEmpty()) {
        text.append("\n" + group.heading + ":\n" + format.apply(new ArrayList<>(members)));
      }
    }
    return text.toString();
  }
}
