package dev.plumb.shell;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A program with its arguments, without quotes. The reader finds what a line may run, so it expands
 * nothing and rejects nothing. It cannot prove that a line is harmless.
 */
public record SimpleCommand(List<String> words) {

  private static final Pattern QUOTED =
      Pattern.compile("'([^']*+)'|\"((?:[^\"\\\\]|\\\\.)*+)\"|\\\\(.)|['\"]", Pattern.DOTALL);

  private static final Pattern TOKEN =
      Pattern.compile(
          "#[^\n]*|`[^`]*`|[;&|()\n]|(?:" + QUOTED + "|[^\\s;&|()`])++", Pattern.DOTALL);

  /** Any program may pass such a word to a shell, as ssh and eval do. */
  private static final Pattern LINE = Pattern.compile("[;&|`\n]|\\$\\(");

  /** What can precede a program: one that starts it, a keyword, an option or an assignment. */
  private static final Pattern PREFIX =
      Pattern.compile(
          "(.*/)?(sudo|doas|su|env|exec|(a|ba|da|fi|k|z)?sh)|if|elif|then|else|while|until|do|[!{]|-.*|\\w+=.*");

  public SimpleCommand {
    words = List.copyOf(words);
  }

  /**
   * Returns the commands of an argument list. A word that is a line of shell is read in its place,
   * so {@code sudo sh -c 'a; b "$0"' c} gives {@code sudo sh -c a} and {@code b $0 c}.
   */
  public static List<SimpleCommand> in(List<String> arguments) {
    List<List<String>> commands = new ArrayList<>();
    List<String> current = begin(commands);
    for (String argument : arguments) {
      current = addWord(argument, current, commands);
    }
    return commands.stream().filter(words -> !words.isEmpty()).map(SimpleCommand::new).toList();
  }

  /**
   * Returns whether a word of {@link #in} may contain one of some texts, which have no blanks,
   * quotes or backslashes. Unlike reading the commands, this is cheap for a long script.
   */
  public static boolean mayContain(List<String> arguments, List<String> texts) {
    for (String argument : arguments) {
      String bare = argument.replace("\\", "").replace("\n", "").replace("'", "").replace("\"", "");
      for (String text : texts) {
        if (bare.contains(text)) {
          return true;
        }
      }
    }
    return false;
  }

  /** Returns the name of the program, without its directory and what only starts it. */
  public Optional<String> program() {
    for (int i = 0; i < words.size(); i++) {
      String word = words.get(i);
      if (!PREFIX.matcher(word).matches() && (i == 0 || !words.get(i - 1).matches("-[ug]"))) {
        return Optional.of(word.substring(word.lastIndexOf('/') + 1));
      }
    }
    return Optional.empty();
  }

  /** Returns the words, with the names and values of options and each word of a phrase apart. */
  public List<String> parts() {
    return words.stream().flatMap(word -> Stream.of(word.split("[\\s='\"]+"))).toList();
  }

  /** Returns all that may be a path or a name in arguments, whether they are a command or not. */
  public static Stream<String> names(List<String> arguments) {
    return Stream.of(
            arguments.stream(),
            arguments.stream().flatMap(text -> Stream.of(text.split("[^\\p{L}\\p{N}_./@+-]+"))),
            in(arguments).stream().flatMap(command -> command.words.stream()))
        .flatMap(names -> names)
        .map(name -> name.replaceFirst("/$", ""))
        .filter(name -> !name.isEmpty());
  }

  private static List<String> begin(List<List<String>> commands) {
    commands.add(new ArrayList<>());
    return commands.getLast();
  }

  /** Returns the command to which the next word belongs. */
  private static List<String> addWord(String word, List<String> to, List<List<String>> commands) {
    if (LINE.matcher(word).find()
        || (word.contains(" ") && !to.isEmpty() && to.getLast().matches("-[a-z]*c"))) {
      return addLine(word, to, commands);
    }
    if (!word.isEmpty()) {
      to.add(word);
    }
    return to;
  }

  private static List<String> addLine(String line, List<String> to, List<List<String>> commands) {
    List<List<String>> outer = new ArrayList<>();
    List<String> current = to;
    for (Matcher tokens = TOKEN.matcher(line); tokens.find(); ) {
      String token = tokens.group();
      switch (token.charAt(0)) {
        case '#' -> {}
        case '`' -> addLine(token.replace("`", ""), begin(commands), commands);
        case '(' -> {
          outer.add(current);
          current = begin(commands);
        }
        case ')' -> current = outer.isEmpty() ? begin(commands) : outer.removeLast();
        case ';', '&', '|', '\n' -> current = begin(commands);
        default ->
            current =
                addWord(QUOTED.matcher(token).replaceAll(SimpleCommand::bare), current, commands);
      }
    }
    return current;
  }

  private static String bare(MatchResult quoted) {
    String text = quoted.group();
    String bare =
        quoted.group(1) != null
            ? quoted.group(1)
            : quoted.group(2) != null
                ? quoted.group(2).replaceAll("\\\\([\"\\\\$`])|\\\\\n", "$1")
                : text.equals("\\\n") ? "" : text.substring(1);
    return Matcher.quoteReplacement(bare);
  }
}
