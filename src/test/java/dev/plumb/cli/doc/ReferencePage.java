package dev.plumb.cli.doc;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The reference as {@code docs/reference/commands.md}. */
public final class ReferencePage {

  private ReferencePage() {}

  /** Returns the page in Markdown. */
  public static String of(Reference reference) {
    StringBuilder page = new StringBuilder("# Commands, exit statuses and settings\n\n");
    page.append("<!-- Generated from the declarations of the commands. -->\n\n")
        .append(links(reference.commands().stream().map(Reference.Page::name).toList(), ", "))
        .append("\n\n")
        .append(links(reference.sections().stream().map(Reference.Section::title).toList(), ", "))
        .append('\n');
    for (Reference.Page command : reference.commands()) {
      page.append("\n## ").append(command.name()).append("\n\n");
      command.synopsis().forEach(line -> page.append("    ").append(line).append('\n'));
      page.append('\n').append(escape(command.summary()));
      if (!command.shared().isEmpty()) {
        page.append(" See also ").append(links(command.shared(), " and ")).append('.');
      }
      page.append('\n').append(table(command.items()));
    }
    for (Reference.Section section : reference.sections()) {
      page.append("\n## ").append(section.title()).append('\n');
      if (!section.introduction().isEmpty()) {
        page.append('\n').append(section.introduction()).append('\n');
      }
      page.append(table(section.items()));
    }
    return page.toString();
  }

  private static String links(List<String> titles, String separator) {
    return titles.stream().map(ReferencePage::link).collect(Collectors.joining(separator));
  }

  private static String link(String title) {
    return "[%s](#%s)".formatted(title, title.toLowerCase(Locale.ROOT).replace(' ', '-'));
  }

  private static String table(List<Reference.Item> items) {
    return items.isEmpty()
        ? ""
        : items.stream()
            .map(item -> "| `%s` | %s |\n".formatted(item.term(), escape(item.text())))
            .collect(Collectors.joining("", "\n| name | description |\n| --- | --- |\n", ""));
  }

  private static String escape(String text) {
    return text.replaceAll("[|<*]", "\\\\$0");
  }
}
