package dev.plumb.transport.shell;

import dev.plumb.remote.Command;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.Bytes;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Renders a command as a subshell, so that it cannot affect the loop. */
final class Subshell {

  /**
   * Sets variables whose names no shell accepts, from pairs in hexadecimal. Arguments of {@code
   * env} would expose their values to everyone on the host.
   */
  private static final String WITH_ODD_NAMES =
      """
      command -v perl >/dev/null || { echo 'plumb: this host has no perl, which sets the environment \
      variables NAMES' >&2; exit 126; }; export PLUMB_VARIABLES=PAIRS; exec perl -e '
      for (split / /, delete $ENV{PLUMB_VARIABLES}) {
        my ($name, $value) = split /=/, pack("H*", $_), 2;
        $ENV{$name} = $value;
      }
      { exec { $ARGV[0] } @ARGV }
      print STDERR "$ARGV[0]: $!\\n";
      exit($! == 2 ? 127 : 126);' \
      """;

  private Subshell() {}

  /**
   * Returns the subshell without redirections.
   *
   * @param inPlaceOfS shell text that stands wherever a word holds {@code %s}
   */
  static String text(Command command, List<String> words, Optional<String> inPlaceOfS) {
    return text(command, words, word -> argument(word, inPlaceOfS));
  }

  /**
   * Returns the subshell without redirections.
   *
   * @param argument returns the shell text of an argument
   */
  static String text(Command command, List<String> words, UnaryOperator<String> argument) {
    if (holdsNul(command, words)) {
      return "( echo 'plumb: the command contains a NUL character, which cannot be passed to a"
          + " program' >&2; exit 126 )";
    }
    StringBuilder text =
        new StringBuilder(command.isUninterrupted() ? "( trap '' HUP INT TERM; " : "( ");
    command
        .folder()
        .ifPresent(folder ->
            text.append("cd -P -- ").append(ShellQuote.word(folder)).append(" || exit; "));
    Map<String, String> oddNames = new TreeMap<>();
    command
        .environment()
        .forEach((name, value) -> {
          if (value.equals(Command.LOCALE_OF_THE_LOGIN.get(name))) {
            text.append("unset LC_ALL; [ -z \"$_locale\" ] || export LC_ALL=\"$_locale\"; ");
          } else if (!isIdentifier(name)) {
            oddNames.put(name, value);
          } else if (!name.equals(Command.UNSHARED) && !name.equals(Command.CONCURRENT)) {
            text.append("export ").append(name).append('=').append(ShellQuote.word(value));
            text.append("; ");
          }
        });
    // exec runs the program, not a shell builtin of the same name.
    text.append(oddNames.isEmpty() ? "exec " : withOddNames(oddNames));
    text.append(ShellQuote.program(words.getFirst()));
    for (String word : words.subList(1, words.size())) {
      text.append(' ').append(argument.apply(word));
    }
    return text.append(" )").toString();
  }

  private static String withOddNames(Map<String, String> variables) {
    String pairs =
        variables.entrySet().stream()
            .map(e -> Bytes.utf8(e.getKey() + "=" + e.getValue()).toArray())
            .map(HexFormat.of()::formatHex)
            .collect(Collectors.joining(" "));
    String names = String.join(", ", variables.keySet()).replace("'", "");
    return WITH_ODD_NAMES
            .replace("PAIRS", ShellQuote.word(pairs))
            .replace("NAMES", names)
            .stripTrailing()
        + " ";
  }

  private static String argument(String word, Optional<String> inPlaceOfS) {
    int at = inPlaceOfS.isPresent() ? word.indexOf("%s") : -1;
    if (at < 0) {
      return ShellQuote.word(word);
    }
    String before = at == 0 ? "" : ShellQuote.word(word.substring(0, at));
    String after = word.substring(at + 2);
    return before + inPlaceOfS.orElseThrow() + (after.isEmpty() ? "" : argument(after, inPlaceOfS));
  }

  private static boolean holdsNul(Command command, List<String> words) {
    List<String> texts = new ArrayList<>(words);
    command.folder().ifPresent(texts::add);
    texts.addAll(command.environment().keySet());
    texts.addAll(command.environment().values());
    return texts.stream().anyMatch(text -> text.indexOf('\0') >= 0);
  }

  private static boolean isIdentifier(String name) {
    for (int i = 0; i < name.length(); i++) {
      char c = name.charAt(i);
      boolean letter = (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || c == '_';
      if (!letter && (i == 0 || c < '0' || c > '9')) {
        return false;
      }
    }
    return !name.isEmpty();
  }
}
