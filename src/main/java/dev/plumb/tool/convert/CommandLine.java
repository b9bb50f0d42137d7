package dev.plumb.tool.convert;

import static java.util.stream.Collectors.joining;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A command with arguments of its module in the same line, such as {@code touch /a creates=/a}.
 * plumb reads these arguments only from {@code args}.
 *
 * @param command the rest of the line
 */
record CommandLine(String command, Map<String, String> args) {

  private static final Pattern MODULES =
      Pattern.compile("(ansible\\.(builtin|legacy)\\.)?(command|shell|script)");
  private static final Pattern ARGUMENT =
      Pattern.compile(
          "(?:^|\\s+)(creates|removes|chdir|executable|warn)="
              + "(?:\"([^\"]*)\"|'([^']*)'|((?:\\$\\{[^}]*\\}|\\S)+))");

  static boolean isModule(String name) {
    return MODULES.matcher(name).matches();
  }

  static CommandLine of(String text) {
    Map<String, String> args = new LinkedHashMap<>();
    Matcher argument = ARGUMENT.matcher(text);
    while (argument.find()) {
      String value = argument.group().strip().replaceFirst("^\\w+=", "");
      args.put(argument.group(1), value.replaceFirst("(?s)^([\"'])(.*)\\1$", "$2"));
    }
    return new CommandLine(argument.replaceAll(""), args);
  }

  /** Writes the arguments as {@code args} of a task whose keywords have an indentation. */
  String yaml(int indent) {
    return "\n" + " ".repeat(indent) + "args:" + entries(indent + 2);
  }

  /** Writes the arguments as entries of a block mapping, each after a line break. */
  String entries(int indent) {
    return pairs().map(pair -> "\n" + " ".repeat(indent) + pair).collect(joining());
  }

  /** Writes the arguments as the first entries of a mapping in braces. */
  String flowEntries() {
    return pairs().map(pair -> pair + ", ").collect(joining());
  }

  private Stream<String> pairs() {
    return args.entrySet().stream()
        .map(each -> each.getKey() + ": " + YamlText.scalar(each.getValue(), '"'));
  }
}
