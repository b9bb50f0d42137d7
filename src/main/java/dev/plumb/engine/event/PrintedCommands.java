package dev.plumb.engine.event;

import dev.plumb.value.Secret;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Takes the commands out of plumb's advice that must not be pasted, and leaves their sentences.
 * With a mask, a command would set a password to stars, or match other hosts and files.
 */
public final class PrintedCommands {

  /** A command stands indented below its sentence, as the quoted output of a program does. */
  private static final Pattern INDENTED = Pattern.compile("(?m)^(\\S.*):\\n {4}(.+)$");

  private static final Pattern REQUEST =
      Pattern.compile("\\b([Rr]un( there| on [^,]{1,255})?|it first|disconnect them)$");

  private PrintedCommands() {}

  /** Returns a command, unless a report would print something else. */
  public static Optional<String> ifExact(String command, UnaryOperator<String> mask) {
    return Optional.of(command)
        .filter(text -> !text.contains(Secret.MASK) && mask.apply(text).equals(text));
  }

  /** Returns a message without the commands that a report would not print as they are. */
  public static String onlyExact(String message, UnaryOperator<String> mask) {
    return without(
        message, command -> ifExact(command, mask).isEmpty(), "it would contain a secret");
  }

  /** Returns a message with a reason in place of some commands. */
  public static String without(String message, Predicate<String> isWrong, String reason) {
    return INDENTED
        .matcher(message)
        .replaceAll(found ->
            Matcher.quoteReplacement(
                isCommand(found.group(1), found.group(2)) && isWrong.test(found.group(2))
                    ? "%s: (no command is shown, because %s)".formatted(found.group(1), reason)
                    : found.group()));
  }

  private static boolean isCommand(String sentence, String line) {
    return line.startsWith("plumb ") || REQUEST.matcher(sentence).find();
  }
}
