package dev.plumb.transport.shell;

import dev.plumb.shell.ShellQuote;
import java.util.HashMap;
import java.util.Map;

/** The texts of a script that are sent once, as variables, however often it uses them. */
final class ScriptTexts {

  /** In characters. A shorter word is seldom a program that several tasks run. */
  private static final int MIN_LENGTH = 256;

  private final Map<String, String> references = new HashMap<>();
  private final StringBuilder definitions = new StringBuilder();

  /** Returns shell text for a word: the word itself if it is short. */
  String word(String word) {
    return word.length() < MIN_LENGTH ? ShellQuote.word(word) : variable(word);
  }

  /** Returns shell text that expands to a text. */
  String variable(String text) {
    String reference = references.get(text);
    if (reference == null) {
      String name = "_" + references.size();
      // A variable that the host exports would stay exported.
      definitions.append("unset ").append(name).append("; ").append(name).append('=');
      definitions.append(ShellQuote.word(text)).append('\n');
      reference = "\"$" + name + '"';
      references.put(text, reference);
    }
    return reference;
  }

  /** Returns the lines that must come before all uses. */
  String definitions() {
    return definitions.toString();
  }
}
