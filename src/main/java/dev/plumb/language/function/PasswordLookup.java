package dev.plumb.language.function;

import dev.plumb.language.function.python.CallArgs;
import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.StringMethods;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.IntUnaryOperator;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The lookup {@code password}, with Ansible's file format: the password, its salt and its ident.
 */
final class PasswordLookup {

  private static final String LOWER = "abcdefghijklmnopqrstuvwxyz";
  private static final String UPPER = "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
  private static final String DIGITS = "0123456789";
  private static final Pattern STORED =
      Pattern.compile("(?s)(.*?)(?: salt=(\\S+)(?: ident=(\\S+))?)?\\s*");

  private PasswordLookup() {}

  static String password(LookupTerm term, Surroundings around) {
    String algorithm = term.options().string("encrypt", "");
    // A stored password outlives any plan, so it must not follow from a plan's key.
    VaryingValues source = term.key().equals("/dev/null") ? around.varying() : VaryingValues.FRESH;
    UnaryOperator<String> completed =
        old -> {
          String line = old.isBlank() ? generate(term, source) : old.stripTrailing();
          return algorithm.isEmpty() || line.contains(" salt=")
              ? line
              : line
                  + " salt="
                  + PasswordHashes.salt(algorithm, 0, source.random())
                  + (algorithm.equals("bcrypt")
                      ? " ident=" + term.options().string("ident", "2b")
                      : "");
        };
    Matcher stored =
        STORED.matcher(
            term.key().equals("/dev/null")
                ? completed.apply("")
                : around
                    .controller()
                    .updateSecret(
                        FileLookups.expanded(term.key(), around), around.folder(), completed));
    if (!stored.matches()) {
      throw new IllegalStateException("The pattern matches any text. This is a bug in plumb.");
    }
    around.redaction().register(Secret.of(stored.group(1)));
    if (algorithm.isEmpty()) {
      return stored.group(1);
    }
    Map<String, Object> options =
        Map.of("salt", stored.group(2), "ident", Objects.requireNonNullElse(stored.group(3), "2b"));
    return PasswordHashes.hash(
        stored.group(1), algorithm, new CallArgs(List.of(), options), source);
  }

  private static String generate(LookupTerm term, VaryingValues source) {
    Object given = term.options().get("chars", List.of("ascii_letters", "digits", ".,:-_"));
    List<?> sets =
        given instanceof String text
            ? Stream.concat(Stream.of(text.contains(",,") ? "," : ""), Stream.of(text.split(",")))
                .toList()
            : Py.items(given);
    List<Object> characters =
        Py.items(
            sets.stream()
                .map(set -> named(Py.str(set)))
                .collect(Collectors.joining())
                .replaceAll("['\"]", ""));
    long length = term.integer("length", 20);
    if (characters.isEmpty() || length < 1 || length > 1000) {
      throw PyError.failure(
          "A password must have 1 to 1000 characters, and \"chars\" must not be empty.");
    }
    Object seed = term.options().get("seed", Py.NONE);
    IntUnaryOperator below =
        seed == Py.NONE
            ? source.random()::nextInt
            : new PythonRandom(Value.text(Py.str(seed)))::below;
    return StringMethods.join(
        "",
        Stream.generate(() -> characters.get(below.applyAsInt(characters.size())))
            .limit(length)
            .toList());
  }

  /** Returns a constant of Python's module {@code string}, or the characters themselves. */
  private static String named(String set) {
    return switch (set) {
      case "ascii_letters" -> LOWER + UPPER;
      case "ascii_lowercase" -> LOWER;
      case "ascii_uppercase" -> UPPER;
      case "digits" -> DIGITS;
      case "hexdigits" -> DIGITS + "abcdefABCDEF";
      case "octdigits" -> DIGITS.substring(0, 8);
      case "punctuation" -> "!\"#$%&'()*+,-./:;<=>?@[\\]^_`{|}~";
      case "whitespace" -> " \t\n\r\u000B\f";
      case "printable" -> DIGITS + LOWER + UPPER + named("punctuation") + named("whitespace");
      default -> set;
    };
  }
}
