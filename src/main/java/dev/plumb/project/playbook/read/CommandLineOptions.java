package dev.plumb.project.playbook.read;

import dev.plumb.diagnostic.Diagnostics;
import dev.plumb.diagnostic.Language;
import dev.plumb.module.KeyValueArgs;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Takes options such as {@code chdir=/srv} out of a command line of Ansible content. */
final class CommandLineOptions {

  private static final Pattern OPTION =
      Pattern.compile(
          "(?s)(chdir|creates|removes|executable|stdin|stdin_add_newline|strip_empty_ends)=.*");

  /** White space separates words, except in quotes and templates. */
  private static final Pattern WORD =
      Pattern.compile(
          "(?s)((?:@|\"(?:@|\\\\.|[^\"])*+\"|'(?:@|[^'])*+'|\\\\.|\\S)++) ?"
              .replace("@", Language.JINJA2.interpolation()));

  private static final Pattern BACKSLASH_OR_WORD =
      Pattern.compile(
          "(?<![^ \\n])(?<backslash>\\\\(?: |$))|\\n|" + WORD.pattern(), Pattern.MULTILINE);

  private CommandLineOptions() {}

  /**
   * Removes each backslash that is a word of its own, and the end of its line. In a folded YAML
   * string, a shell would take it for the quote of a space.
   */
  private static Value.Text joinContinued(Value.Text line) {
    if (!line.text().contains("\\")) {
      return line;
    }
    StringBuilder joined = new StringBuilder();
    Matcher token = BACKSLASH_OR_WORD.matcher(line.text());
    boolean continued = false;
    while (token.find()) {
      boolean backslash = token.group("backslash") != null;
      boolean end = token.group().equals("\n");
      token.appendReplacement(joined, backslash || (end && continued) ? "" : "$0");
      continued = backslash || (continued && !end);
    }
    return new Value.Text(token.appendTail(joined).toString(), line.template(), line.place());
  }

  /** Returns the line, or with options a mapping that has the rest of the line as {@code cmd}. */
  static Value split(Value.Text written, Diagnostics problems) {
    Value.Text line = joinContinued(written);
    if (!OPTION.matcher(line.text()).find()) {
      return line;
    }
    List<String> options = new ArrayList<>();
    String rest =
        WORD.matcher(line.text())
            .replaceAll(word -> {
              if (!OPTION.matcher(word.group(1)).matches()) {
                return "$0";
              }
              options.add(word.group(1));
              return "";
            });
    if (options.isEmpty()) {
      return line;
    }
    Value.Entries pairs =
        KeyValueArgs.parse(
            new Value.Text(String.join(" ", options), line.template(), line.place()), problems);
    String command = rest.stripLeading().replaceFirst(" +\n?\\z", "");
    return Value.object("cmd", new Value.Text(command, line.template(), line.place()))
        .overriddenBy(pairs);
  }
}
