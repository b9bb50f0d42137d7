package dev.plumb.builtin.command;

import dev.plumb.remote.Command;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Environment variables in the words of a command. As with Ansible, the host replaces those that it
 * has, also in quotes, and {@code ~} at the beginning of a word; others stay as they are.
 */
final class WordVariables {

  private static final Pattern VARIABLE =
      Pattern.compile("\\$([A-Za-z_]\\w*)|\\$\\{([A-Za-z_]\\w*)}|^(~)(?=/|$)");

  private WordVariables() {}

  /** Returns the command, run by a shell if it has variables. */
  static Command expand(List<String> words) {
    if (words.stream().noneMatch(word -> VARIABLE.matcher(word).find())) {
      return Command.of(words);
    }
    // The line refers to the texts by their numbers, so that the shell reads none of them.
    StringBuilder line = new StringBuilder("exec");
    List<String> texts = new ArrayList<>();
    for (String word : words) {
      line.append(" \"");
      Matcher variable = VARIABLE.matcher(word);
      int end = 0;
      while (variable.find()) {
        texts.add(word.substring(end, variable.start()));
        line.append("${%d}".formatted(texts.size()));
        texts.add(variable.group());
        String name = variable.group().replaceAll("[${}]", "").replace("~", "HOME");
        line.append("${%s-${%d}}".formatted(name, texts.size()));
        end = variable.end();
      }
      texts.add(word.substring(end));
      line.append("${%d}\"".formatted(texts.size()));
    }
    List<String> all =
        new ArrayList<>(List.of("/bin/sh", "-c", "# command\n" + line, String.join(" ", words)));
    all.addAll(texts);
    return Command.of(all);
  }
}
