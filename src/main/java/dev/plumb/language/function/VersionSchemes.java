package dev.plumb.language.function;

import dev.plumb.language.function.python.Py;
import dev.plumb.language.function.python.PyError;
import dev.plumb.language.function.python.PyNumbers;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The orders of versions that Ansible's test {@code version} offers. */
final class VersionSchemes {

  private static final Pattern LOOSE = Pattern.compile("\\d+|[a-z]+|[^\\da-z.]+");
  private static final Pattern STRICT =
      Pattern.compile("(\\d+)\\.(\\d+)(?:\\.(\\d+))?(?:([ab])(\\d+))?");

  private static final Pattern SEMANTIC =
      Pattern.compile(
          "(0|[1-9]\\d*)\\.(0|[1-9]\\d*)\\.(0|[1-9]\\d*)(?:-([\\w.-]+))?(?:\\+[\\w.-]+)?");

  private static final Pattern PEP440 =
      Pattern.compile(
          "v?(?:(\\d+)!)?(\\d+(?:\\.\\d+)*)(?:[-_.]?(alpha|a|beta|b|preview|pre|c|rc)[-_.]?(\\d*))?"
              + "(?:-(\\d+)|[-_.]?(?:post|rev|r)[-_.]?(\\d*))?(?:[-_.]?dev[-_.]?(\\d*))?(?:\\+([a-z0-9._-]+))?");

  private VersionSchemes() {}

  static int compare(String scheme, String left, String right) {
    List<Object> a = key(scheme, left);
    List<Object> b = key(scheme, right);
    try {
      return Py.compare(a, b);
    } catch (PyError _) {
      throw PyError.failure(
          "The versions \"%s\" and \"%s\" have a number and a word at the same position."
              .formatted(left, right));
    }
  }

  /** Returns a list that has the order of the version. */
  private static List<Object> key(String scheme, String version) {
    return switch (scheme) {
      case "loose" ->
          LOOSE
              .matcher(version)
              .results()
              .map(part ->
                  Character.isDigit(part.group().charAt(0)) ? number(part.group()) : part.group())
              .toList();
      case "strict" -> {
        Matcher parts = parts(STRICT, version, scheme);
        yield List.of(
            number(parts.group(1)),
            number(parts.group(2)),
            number(parts.group(3)),
            Objects.requireNonNullElse(parts.group(4), "final"),
            number(parts.group(5)));
      }
      case "semver", "semantic" -> {
        Matcher parts = parts(SEMANTIC, version, scheme);
        yield List.of(
            number(parts.group(1)),
            number(parts.group(2)),
            number(parts.group(3)),
            parts.group(4) == null,
            identifiers(parts.group(4), false));
      }
      case "pep440" -> python(parts(PEP440, version.strip().toLowerCase(Locale.ROOT), scheme));
      default ->
          throw PyError.failure(
              "\"version_type\" must be loose, strict, semver, semantic or pep440.");
    };
  }

  private static Matcher parts(Pattern pattern, String version, String scheme) {
    Matcher parts = pattern.matcher(version);
    if (!parts.matches()) {
      throw PyError.failure("\"%s\" is not a version of the type %s.".formatted(version, scheme));
    }
    return parts;
  }

  private static Object number(@Nullable String digits) {
    return digits == null || digits.isEmpty() ? 0L : PyNumbers.of(new BigInteger(digits));
  }

  private static List<?> identifiers(@Nullable String text, boolean numbersLast) {
    return text == null
        ? List.of()
        : Stream.of(text.split("\\."))
            .map(part ->
                part.matches("\\d+")
                    ? List.of(numbersLast, number(part))
                    : List.of(!numbersLast, part))
            .toList();
  }

  private static List<Object> python(Matcher parts) {
    String post = parts.group(5) != null ? parts.group(5) : parts.group(6);
    boolean development = parts.group(7) != null;
    // "c", "pre" and "rc" are the same stage. A development release precedes all stages.
    String stage =
        parts.group(3) != null
            ? parts.group(3).substring(0, 1).replaceFirst("[pr]", "c")
            : development && post == null ? "" : "final";
    return List.of(
        number(parts.group(1)),
        Stream.of(parts.group(2).replaceFirst("(\\.0+)+$", "").split("\\."))
            .map(VersionSchemes::number)
            .toList(),
        stage,
        number(parts.group(4)),
        post == null ? -1L : number(post),
        !development,
        number(parts.group(7)),
        identifiers(parts.group(8) == null ? null : parts.group(8).replaceAll("[-_]", "."), true));
  }
}
