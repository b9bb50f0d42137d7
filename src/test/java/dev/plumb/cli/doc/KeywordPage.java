package dev.plumb.cli.doc;

import dev.plumb.project.playbook.Keyword;
import java.util.Comparator;
import java.util.List;

/** Generates docs/reference/keywords.md from the keywords that the readers use. */
final class KeywordPage {

  private static final String ANY_LEVEL = "a play, an entry of roles, a block, an import or a task";

  private KeywordPage() {}

  static String of(List<Keyword> keywords) {
    StringBuilder page =
        new StringBuilder(
            """
            # Keywords

            The names and meanings are Ansible's. `plumb doc KEYWORD` prints the same text.
            *Any level* is %s.

            | keyword | where | | example |
            | --- | --- | --- | --- |
            """
                .formatted(ANY_LEVEL));
    keywords.stream()
        .sorted(Comparator.comparing(Keyword::name))
        .forEach(keyword ->
            page.append(
                "| `%s` | %s | %s | %s |\n"
                    .formatted(
                        keyword.name(),
                        keyword.contextNames().replace(ANY_LEVEL, "any level"),
                        cell(keyword.doc()),
                        keyword.example().isEmpty() ? "" : "`" + cell(keyword.example()) + "`")));
    return page.toString();
  }

  private static String cell(String text) {
    return text.replace("|", "\\|");
  }
}
