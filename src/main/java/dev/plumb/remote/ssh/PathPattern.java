package dev.plumb.remote.ssh;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;

/** Finds files as glob(3) does. Java's own patterns have braces, and match hidden files. */
final class PathPattern {

  private PathPattern() {}

  /** Returns the regular files that match, in order. Each part of the path can have wildcards. */
  static List<Path> files(Path folder, String pattern) throws IOException {
    List<Path> found = List.of(pattern.startsWith("/") ? Path.of("/") : folder);
    for (String part : pattern.split("/")) {
      List<Path> next = new ArrayList<>();
      for (Path parent : found) {
        next.addAll(entries(parent, part));
      }
      found = next;
    }
    return found.stream()
        .filter(Files::isRegularFile)
        .sorted((one, other) -> one.toString().compareTo(other.toString()))
        .toList();
  }

  private static List<Path> entries(Path parent, String part) throws IOException {
    if (part.chars().noneMatch(c -> "*?[\\".indexOf(c) >= 0)) {
      return List.of(parent.resolve(part));
    }
    if (!Files.isDirectory(parent) || !Files.isReadable(parent)) {
      return List.of();
    }
    List<Path> matching = new ArrayList<>();
    try (DirectoryStream<Path> all = Files.newDirectoryStream(parent)) {
      Pattern names = regex(part);
      for (Path entry : all) {
        String name = String.valueOf(entry.getFileName());
        if (names.matcher(name).matches() && (part.startsWith(".") || !name.startsWith("."))) {
          matching.add(entry);
        }
      }
    } catch (PatternSyntaxException _) {
      // A range such as [z-a] matches nothing.
    }
    return matching;
  }

  private static Pattern regex(String part) {
    StringBuilder regex = new StringBuilder();
    int i = 0;
    while (i < part.length()) {
      char c = part.charAt(i++);
      int first = part.startsWith("!", i) ? i + 1 : i;
      int end = c == '[' ? part.indexOf(']', first + 1) : -1;
      if (end > 0) {
        regex.append(first > i ? "[^" : "[");
        regex.append(part.substring(first, end).replaceAll("[\\[\\]\\\\^&]", "\\\\$0")).append(']');
        i = end + 1;
      } else if (c == '*' || c == '?') {
        regex.append(c == '*' ? ".*" : ".");
      } else {
        char literal = c == '\\' && i < part.length() ? part.charAt(i++) : c;
        regex.append(Pattern.quote(String.valueOf(literal)));
      }
    }
    return Pattern.compile(regex.toString(), Pattern.DOTALL);
  }
}
