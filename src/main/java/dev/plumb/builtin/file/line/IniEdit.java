package dev.plumb.builtin.file.line;

import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Presence;
import dev.plumb.module.internal.Creation;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** What module {@code ini_file} makes of a text; follows Ansible's module of that name. */
record IniEdit(IniFileModule.Spec spec) {

  private static final Pattern SECTION = Pattern.compile("\\s*\\[(.*?)\\]\\s*(?:[#;].*)?");

  /** A comment sign, the option, and its value with the equals sign. */
  private static final Pattern OPTION =
      Pattern.compile("\\s*([#;]?)\\s*([^=#;\\s](?:[^=]*[^=\\s])?)\\s*(?:=\\s*(.*?))?\\s*");

  /** Everything else stays as it is, byte for byte. */
  String apply(String text) {
    boolean crlf = text.contains("\r\n") && text.replace("\r\n", "").indexOf('\n') < 0;
    return crlf ? edited(text.replace("\r\n", "\n")).replace("\n", "\r\n") : edited(text);
  }

  /** Returns what only a new line of the option follows: its place, and the order of values. */
  List<Creation> creations(String text) {
    List<String> before = ofOption(text);
    Creation option =
        Creation.of(
                "%s has the option %s already".formatted(spec.path(), spec.option().orElseThrow()),
                !before.isEmpty(),
                "Its lines keep their places. To write them anew, apply the task once with \"state: absent\".")
            .identifiedBy(spec.section())
            .with(
                "modify_inactive_option",
                spec.modifyInactiveOption(),
                true,
                Creation.Found.UNKNOWN);
    if (spec.wanted().size() < 2) {
      return List.of(option);
    }
    List<String> after = new ArrayList<>(ofOption(apply(text)));
    after.retainAll(spec.wanted());
    return List.of(
        option.with(
            "values",
            spec.values(),
            List.of(),
            Creation.Found.sameIf(after.equals(spec.wanted()))));
  }

  /** Returns the values of the option in its section. */
  private List<String> ofOption(String text) {
    List<String> lines = LineEdit.split(text);
    int from = start(lines);
    List<String> values = new ArrayList<>();
    for (int i = from, to = from < 0 ? from : nextSection(lines, from); i < to; i++) {
      Matcher found = OPTION.matcher(line(lines, i));
      if (found.matches()
          && found.group(1).isEmpty()
          && found.group(2).equals(spec.option().orElseThrow())) {
        values.add(Objects.requireNonNullElse(found.group(3), ""));
      }
    }
    return values;
  }

  private String edited(String text) {
    List<String> lines = new ArrayList<>(LineEdit.split(text));
    if (lines.isEmpty()
        && spec.state() == Presence.PRESENT
        && AnsibleRule.INI_BEGINS_WITH_EMPTY_LINE.appliesTo(spec.language())) {
      lines.add("\n");
    }
    int from = start(lines);
    if (from < 0) {
      if (spec.state() == Presence.PRESENT) {
        endLastLine(lines);
        lines.add("[" + spec.section().orElseThrow() + "]\n");
        for (IniFileModule.SectionValue own : spec.sectionHasValues()) {
          if (!spec.option().equals(Optional.of(own.option()))) {
            own.accepted().forEach(value -> lines.add(assignment(own.option(), value)));
          }
        }
        spec.option().ifPresent(_ -> lines.addAll(wantedLines()));
        // Without these lines, the next run would not find the section.
        spec.sectionHasValues().stream()
            .filter(own -> !spec.exclusive() && spec.option().equals(Optional.of(own.option())))
            .flatMap(own -> own.accepted().stream())
            .filter(value -> !spec.wanted().contains(value))
            .forEach(value -> lines.add(assignment(spec.option().orElseThrow(), value)));
      }
      return String.join("", lines);
    }
    int to = nextSection(lines, from);
    if (spec.option().isPresent()) {
      if (to == lines.size()) {
        endLastLine(lines);
      }
      editOption(lines.subList(from, to));
    } else if (spec.state() == Presence.ABSENT) {
      lines.subList(from - 1, to).clear();
    }
    String after = String.join("", lines);
    // Only a new last line needs the old one to have an end.
    return after.equals(text + "\n") ? text : after;
  }

  private void editOption(List<String> section) {
    List<String> missing = new ArrayList<>(wantedLines());
    List<Integer> others = new ArrayList<>();
    List<Integer> inactive = new ArrayList<>();
    for (int i = 0; i < section.size(); i++) {
      Matcher found = OPTION.matcher(line(section, i));
      if (found.matches() && found.group(2).equals(spec.option().orElseThrow())) {
        if (!found.group(1).isEmpty()) {
          inactive.add(i);
        } else if (!missing.removeIf(same(section.get(i))::equals)) {
          others.add(i);
        }
      }
    }
    if (spec.state() == Presence.ABSENT) {
      if (!spec.exclusive()
          && spec.wanted().isEmpty()
          && AnsibleRule.INI_KEEPS_OTHER_VALUES.appliesTo(spec.language())) {
        return;
      }
      if (!spec.exclusive() && !spec.wanted().isEmpty()) {
        others.removeIf(
            i -> !assigns(line(section, i), spec.option().orElseThrow(), spec.wanted()));
      }
      remove(section, others);
      return;
    }
    boolean replacesOther =
        spec.value().isPresent() && !AnsibleRule.INI_KEEPS_OTHER_VALUES.appliesTo(spec.language());
    if (!spec.exclusive() && !spec.wanted().isEmpty() && !replacesOther) {
      // Lines with other values stay; those with a desired value get the desired spaces.
      others.removeIf(i -> !assigns(line(section, i), spec.option().orElseThrow(), spec.wanted()));
    }
    for (List<Integer> places :
        List.of(others, spec.modifyInactiveOption() ? inactive : List.<Integer>of())) {
      while (!missing.isEmpty() && !places.isEmpty()) {
        section.set(places.removeFirst(), missing.removeFirst());
      }
    }
    section.addAll(end(section), missing);
    if (spec.exclusive()) {
      remove(section, others);
    }
  }

  private static void remove(List<String> section, List<Integer> places) {
    for (int i = places.size() - 1; i >= 0; i--) {
      section.remove((int) places.get(i));
    }
  }

  /** The wanted line if the old one may stay in its place, else the old one. */
  private String same(String old) {
    return wantedLines().stream()
        .filter(line ->
            spec.ignoreSpaces()
                ? line.replaceAll("\\s", "").equals(old.replaceAll("\\s", ""))
                : line.equals(old) || line.equals(old.replace("= \n", "=\n")))
        .findFirst()
        .orElse(old);
  }

  private List<String> wantedLines() {
    if (spec.state() == Presence.ABSENT) {
      return List.of();
    }
    String option = spec.option().orElseThrow();

    return spec.wanted().isEmpty()
        ? List.of(option + "\n")
        : spec.wanted().stream().map(value -> assignment(option, value)).toList();
  }

  private String assignment(String option, String value) {
    return (option + (spec.noExtraSpaces() ? "=" : " = ") + value).stripTrailing() + "\n";
  }

  /** Returns whether a line sets an option to one of the values, or to any if there are none. */
  private static boolean assigns(String line, String option, List<String> values) {
    Matcher found = OPTION.matcher(line);
    return found.matches()
        && found.group(2).equals(option)
        && (values.isEmpty() || values.contains(Objects.requireNonNullElse(found.group(3), "")));
  }

  private static int nextSection(List<String> lines, int from) {
    int to = from;
    while (to < lines.size() && !SECTION.matcher(line(lines, to)).matches()) {
      to++;
    }
    return to;
  }

  private boolean hasSectionValues(List<String> section) {
    return spec.sectionHasValues().stream()
        .allMatch(own ->
            section.stream()
                .anyMatch(
                    line -> assigns(LineEdit.withoutEnding(line), own.option(), own.accepted())));
  }

  /** Returns the message for a change, in the words of Ansible. */
  String describe(String before, String after) {
    List<String> lines = LineEdit.split(before);
    if (spec.state() == Presence.ABSENT) {
      return spec.option().isPresent() ? "option changed" : "section removed";
    }
    if (start(lines) < 0) {
      return spec.option().isPresent() ? "section and option added" : "only section added";
    }
    return LineEdit.split(after).size() > lines.size() ? "option added" : "option changed";
  }

  /** The first line below the section's head; -1 when there is no such section. */
  private int start(List<String> lines) {
    if (spec.section().isEmpty()) {
      return 0;
    }
    for (int i = 0; i < lines.size(); i++) {
      Matcher head = SECTION.matcher(line(lines, i));
      if (head.matches()
          && head.group(1).strip().equals(spec.section().get())
          && hasSectionValues(lines.subList(i + 1, nextSection(lines, i + 1)))) {
        return i + 1;
      }
    }
    return -1;
  }

  /** Behind the last line that is neither empty nor a comment. */
  private static int end(List<String> section) {
    int end = section.size();
    while (end > 0 && line(section, end - 1).matches("\\s*([#;].*)?")) {
      end--;
    }
    return end;
  }

  private static void endLastLine(List<String> lines) {
    if (!lines.isEmpty() && LineEdit.ending(lines.getLast()).isEmpty()) {
      lines.set(lines.size() - 1, lines.getLast() + "\n");
    }
  }

  private static String line(List<String> lines, int index) {
    return LineEdit.withoutEnding(lines.get(index));
  }
}
