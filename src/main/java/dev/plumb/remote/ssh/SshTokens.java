package dev.plumb.remote.ssh;

import dev.plumb.diagnostic.BadInputException;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Replaces the tokens of OpenSSH ({@code %h}) and environment variables ({@code ${NAME}}). */
public final class SshTokens {

  private static final Pattern TOKEN = Pattern.compile("%(.?)|\\$\\{(\\w+)}", Pattern.DOTALL);

  private static final Pattern PERCENT = Pattern.compile("%(.?)", Pattern.DOTALL);
  private static final Pattern SAFE_IN_SHELL = Pattern.compile("[^\\s'\"`$;&<>|(){}*?!\\\\]*");

  private SshTokens() {}

  /** Returns whether a text has no special meaning in a line for the shell. */
  public static boolean isSafeInShell(String text) {
    return SAFE_IN_SHELL.matcher(text).matches();
  }

  /** Replaces the tokens in a line for the shell, but no variables. */
  static String expandLine(SshDirective directive, String line, Map<String, String> tokens) {
    return PERCENT
        .matcher(line)
        .replaceAll(
            token -> Matcher.quoteReplacement(expand(directive, token.group(), tokens, Map.of())));
  }

  /**
   * Replaces the tokens in a word.
   *
   * @param tokens the value of each letter
   * @param variables the environment
   * @throws BadInputException if there is an unknown one
   */
  public static String expand(
      SshDirective directive,
      String word,
      Map<String, String> tokens,
      Map<String, String> variables) {
    return TOKEN
        .matcher(word)
        .replaceAll(token -> {
          String letter = token.group(1);
          String value =
              letter == null
                  ? variables.get(token.group(2))
                  : letter.equals("%") ? "%" : tokens.get(letter);
          if (value == null) {
            throw SshDirective.invalid(
                directive.place(),
                "\"%s\" contains \"%s\", which has no value."
                    .formatted(directive.keyword(), token.group()));
          }
          return Matcher.quoteReplacement(value);
        });
  }
}
