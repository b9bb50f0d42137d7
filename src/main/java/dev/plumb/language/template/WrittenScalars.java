package dev.plumb.language.template;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.diagnostic.ProblemKind;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds numbers and booleans that become another text than their author has written. */
final class WrittenScalars {

  /** On the line of a host in an INI file, the place of a value begins with its name. */
  private static final Pattern CHANGING =
      Pattern.compile(
          "(\\w+=[\"']?)?((?i:yes|no|on|off)|0[0-7]+|\\+\\d+|\\d+\\.\\d+0|\\d+[eE]\\d+)(?![\\w.-])");

  private static final Pattern NAME = Pattern.compile("(\\w++)\\W*+$");

  private WrittenScalars() {}

  /** Returns the warning for a value that is used as a string. */
  static Optional<Diagnostic> problem(Value value) {
    Place place = value.place();
    Matcher changing = CHANGING.matcher(TemplateSource.restOfLine(place));
    // A source such as "the text" is data that a function has read.
    String source = place.source().name();
    boolean isData = source.startsWith("the ") && !source.equals(ProblemKind.EXTRA_VARS);
    if (isData || place.source().isHidden() || !changing.lookingAt()) {
      return Optional.empty();
    }
    String written = changing.group(2);
    if (Character.isLetter(written.charAt(0)) != (value instanceof Value.Bool)) {
      return Optional.empty();
    }
    String line = place.source().lines().get(place.line() - 1);
    Matcher name = NAME.matcher(line.substring(0, place.column() - 1 + changing.start(2)));
    if (name.find() && Redaction.isSecretName(name.group(1))) {
      return Optional.of(
          Diagnostic.warning(
              ProblemKind.MISREAD_VALUE.summary(),
              place.withoutText(),
              "This value is read as %s, which becomes another text. Put it in quotes."
                  .formatted(value.kind())));
    }
    String text =
        value instanceof Value.Num number ? WrittenNumbers.text(number) : value.toString();
    String quoted = changing.group(1) == null ? written : "'" + written + "'";
    return Optional.of(
        Diagnostic.warning(
            ProblemKind.MISREAD_VALUE.summary(),
            place,
            "%1$s is read as %2$s, so it becomes the text %3$s. If you mean that, write %3$s. Otherwise write:\n    \"%4$s\""
                .formatted(
                    written, value instanceof Value.Num ? "a number" : "a boolean", text, quoted)));
  }
}
