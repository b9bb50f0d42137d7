package dev.plumb.tool.lint;

import dev.plumb.diagnostic.Place;
import dev.plumb.value.Value;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.regex.Pattern;

/** Finds forms that worked in the first release only: see {@code docs/guide/upgrading.md}. */
final class ChangedMeanings {

  private record Form(Pattern pattern, String advice) {}

  private static final List<Form> FORMS =
      List.of(
          new Form(
              Pattern.compile("\\[[^\\[\\]\\s]{1,80}&&\\[[^\\[\\]\\s]{1,80}]]"),
              "Regular expressions are Python's, in which \"&&\" does not intersect classes. Instead of [a-c&&[^a]], write:\n    (?!a)[a-c]"),
          new Form(
              // The algorithm of stat is an argument.
              Pattern.compile("(?<!stat|item)\\.checksum\\s*[!=]=\\s*[\"']\\p{XDigit}{64}[\"']"),
              "A checksum in a result is SHA-1, so it never equals this SHA-256 digest. Use the module stat with:\n    checksum_algorithm: sha256"));

  private ChangedMeanings() {}

  /** Reports each old form in the texts of a value. */
  static void find(Value value, BiConsumer<Place, String> report) {
    value.forEachScalar(
        part -> {
          for (Form form : FORMS) {
            if (part instanceof Value.Text text && form.pattern().matcher(text.text()).find()) {
              report.accept(text.place(), form.advice());
            }
          }
        });
  }
}
