package dev.plumb.host.text;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A line of fstab or of /proc/mounts, with its escapes resolved. */
public record MountEntry(
    String source, String path, String type, String options, String dump, String passno) {

  private static final Pattern ESCAPE = Pattern.compile("\\\\([0-3][0-7][0-7])");

  /** Reads a line; empty for a comment. The fields after the path are optional. */
  public static Optional<MountEntry> parse(String line) {
    List<String> fields =
        Stream.of(line.strip().split("[ \t]+"))
            .takeWhile(field -> !field.startsWith("#"))
            .map(MountEntry::unescaped)
            .toList();
    if (fields.size() < 2) {
      return Optional.empty();
    }
    return Optional.of(
        new MountEntry(
            fields.get(0),
            fields.get(1),
            field(fields, 2, "auto"),
            field(fields, 3, "defaults"),
            field(fields, 4, "0"),
            field(fields, 5, "0")));
  }

  public static List<MountEntry> parseAll(List<String> lines) {
    return lines.stream().flatMap(line -> parse(line).stream()).toList();
  }

  /** Returns the line, without its end. */
  public String line() {
    return Stream.of(source, path, type, options, dump, passno)
        .map(MountEntry::escaped)
        .collect(Collectors.joining(" "));
  }

  private static String field(List<String> fields, int index, String otherwise) {
    return index < fields.size() ? fields.get(index) : otherwise;
  }

  private static String escaped(String text) {
    return text.replace("\\", "\\134")
        .replace(" ", "\\040")
        .replace("\t", "\\011")
        .replace("\n", "\\012");
  }

  private static String unescaped(String text) {
    return ESCAPE
        .matcher(text)
        .replaceAll(escape ->
            Matcher.quoteReplacement(Character.toString(Integer.parseInt(escape.group(1), 8))));
  }
}
