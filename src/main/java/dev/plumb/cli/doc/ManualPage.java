package dev.plumb.cli.doc;

import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The reference as the manual page plumb(1). */
public final class ManualPage {

  private final StringBuilder page = new StringBuilder();

  private ManualPage() {}

  /** Returns the page in the language of man(7). */
  public static String of(Reference reference, String version) {
    ManualPage manual = new ManualPage();
    manual.write(reference, version);
    return manual.page.toString();
  }

  private void write(Reference reference, String version) {
    request(".TH PLUMB 1 \"\" \"plumb " + version + "\" \"User Commands\"\n.nh\n.ad l\n.SH NAME");
    text("plumb - check and repair the declared state of hosts");
    request(".SH SYNOPSIS\n.B plumb\n.I COMMAND\n.RI [ ARGUMENTS ]\n.RI [ OPTIONS ]");
    request(".SH DESCRIPTION");
    text(reference.description());
    request(".SH COMMANDS");
    for (Reference.Page command : reference.commands()) {
      request(".SS " + command.name() + "\n.nf");
      command.synopsis().forEach(line -> request("\\fB" + escape(line) + "\\fR"));
      request(".fi\n.PP");
      text(command.summary());
      if (!command.shared().isEmpty()) {
        text(
            "See also "
                + command.shared().stream()
                    .map(title -> title.toUpperCase(Locale.ROOT))
                    .collect(Collectors.joining(" and "))
                + ".");
      }
      items(command.items());
    }
    for (Reference.Section section : reference.sections()) {
      request(".SH " + section.title().toUpperCase(Locale.ROOT));
      if (!section.introduction().isEmpty()) {
        text(section.introduction());
      }
      items(section.items());
    }
    request(".SH EXAMPLES");
    items(
        List.of(
            new Reference.Item("plumb init site", "Write a small project into the directory site."),
            new Reference.Item("plumb check site.yml -D", "Show what would change, with diffs."),
            new Reference.Item("plumb apply site.yml -l web", "Apply it to the group web.")));
    request(".SH SEE ALSO\n.BR ssh_config (5)\n.PP");
    text("The full manual is in the directory docs next to the launcher: /usr/lib/plumb/docs.");
  }

  private void items(List<Reference.Item> items) {
    for (Reference.Item item : items) {
      request(".TP\n\\fB" + escape(item.term()) + "\\fR");
      text(item.text());
    }
  }

  private void request(String line) {
    page.append(line).append('\n');
  }

  /** A line that starts with a period or an apostrophe would be a request. */
  private void text(String text) {
    request((text.startsWith(".") || text.startsWith("'") ? "\\&" : "") + escape(text));
  }

  private static String escape(String text) {
    return text.replace("\\", "\\e").replace("-", "\\-").replace("~", "\\(ti");
  }
}
