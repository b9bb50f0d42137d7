package dev.plumb.module.internal;

import dev.plumb.value.PythonPattern;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** What the arguments of modules say about a removal and its reach. */
public final class Removals {
  /** Stands where an expression has given nothing. No path or command has it. */
  public static final String GAP = "\0";

  private Removals() {}

  /** Returns the arguments of a task that may name what it removes, as they are written. */
  public static Map<String, Value> targets(Value written, UnaryOperator<Value> render) {
    Value.Entries args = written instanceof Value.Entries all ? all : Value.object("cmd", written);
    if (is(args, render, "state", "absent") || is(args, render, "delete", "true", "yes")) {
      return args.map();
    }
    Map<String, Value> targets = new LinkedHashMap<>();
    args.get("cmd")
        .filter(line -> line.toString().contains("rm ") || line.toString().contains("-delete"))
        .ifPresent(line -> targets.put("cmd", line));
    return targets;
  }

  private static boolean is(
      Value.Entries args, UnaryOperator<Value> render, String name, String... values) {
    return args.get(name)
        .filter(value -> List.of(values).contains(render.apply(value).toString()))
        .isPresent();
  }

  /**
   * Returns whether the gaps in an argument widen a removal.
   *
   * @param isAnsible whether only what no correct playbook for Ansible has counts
   */
  public static boolean isWidened(String argument, String text, boolean isAnsible) {
    return switch (argument) {
      // A script can test for the empty value itself.
      case "cmd" ->
          !text.matches("(?s).*\\s-[nz] +[\"']?\\x00.*")
              && Stream.of(text.split("[;&|\n]"))
                  .filter(command ->
                      command.matches("(.*\\s)?(rm\\s.*-\\w*[rR]|rm\\s.*\\*|\\S*-delete\\b).*"))
                  .flatMap(command -> Stream.of(command.replaceAll("[\"']", "").split("\\s+")))
                  .anyMatch(word -> lacksPart(word, isAnsible));
      case "regexp", "regex" -> matchesEachLine(text.replace(GAP, ""));
      case "search_string" -> text.replace(GAP, "").isEmpty();
      // Without it, the whole section goes. Roles for Ansible leave it empty for that.
      case "option" -> text.replace(GAP, "").isEmpty() && !isAnsible;
      case "path", "dest", "name", "src", "pkg" -> lacksPart(text, isAnsible);
      default -> false;
    };
  }

  /** An empty prefix or suffix of a name is usual, and so is an empty root before a longer path. */
  private static boolean lacksPart(String path, boolean isAnsible) {
    String part = "\\x00[\\x00*]*";
    return path.matches("(?s).*/" + part + "/?\\*?|\\x00+/?\\*|\\x00+/[^/]*/?")
        || (!isAnsible && path.matches("(?s).*/" + part + "/.*"));
  }

  private static boolean matchesEachLine(String regexp) {
    try {
      Pattern pattern = PythonPattern.compile(regexp);
      return Stream.of("any line", "Other=1").allMatch(line -> pattern.matcher(line).find());
    } catch (PatternSyntaxException _) {
      // The module reports it.
      return false;
    }
  }
}
