package dev.plumb.builtin.docker.compose;

import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files that compose reads for a project. Its output does not name them, so they are searched
 * in the text of the compose files; where that is not enough, the whole directory counts.
 */
final class ComposeInputs {

  private static final Pattern KEY = Pattern.compile("\\b(env_file|extends|include)[\"']?\\h*:");

  private ComposeInputs() {}

  /**
   * @param named the names in the files, as {@link #namedIn} returns them
   */
  static Stream<RemotePath> of(ComposeSpec spec, List<String> named) {
    Stream<String> usual =
        Stream.of("compose", "docker-compose")
            .flatMap(name -> Stream.of(name, name + ".override"))
            .flatMap(name -> Stream.of(name + ".yaml", name + ".yml"));
    return Stream.of(
            spec.files().isEmpty() ? usual : spec.files().stream(),
            spec.envFiles().isEmpty() ? Stream.of(".env") : spec.envFiles().stream(),
            named.stream(),
            spec.definition().stream().flatMap(ComposeInputs::texts))
        .flatMap(names -> names)
        .map(spec::inFolder)
        .filter(path -> path.startsWith("/"))
        .map(ComposeInputs::normalized)
        .distinct();
  }

  private static Stream<String> texts(Value.Entries definition) {
    List<String> names = new ArrayList<>();
    if (definition.get("services").orElse(null) instanceof Value.Entries services) {
      for (Value service : services.map().values()) {
        if (service instanceof Value.Entries settings) {
          Stream.of("env_file", "extends")
              .flatMap(key -> settings.get(key).stream())
              .forEach(value -> value.forEachScalar(each -> names.add(each.toString())));
        }
      }
    }
    definition
        .get("include")
        .ifPresent(all -> all.forEachScalar(each -> names.add(each.toString())));
    return names.stream();
  }

  /** Returns the words in the values of the keys that name other files. */
  static List<String> namedIn(String files) {
    List<String> names = new ArrayList<>();
    int depth = -1;
    for (String line : files.lines().toList()) {
      String text = line.replaceFirst("(^|\\s)#.*", "");
      int indentation = text.length() - text.stripLeading().length();
      Matcher key = KEY.matcher(text);
      if (key.find()) {
        depth = indentation;
        text = text.substring(key.end());
        if (!key.group(1).equals("env_file")) {
          // The other file can name further ones.
          names.add(".");
        }
      } else if (!text.isBlank()
          && (indentation < depth || (indentation == depth && !text.strip().startsWith("-")))) {
        depth = -1;
      }
      if (depth >= 0) {
        String whole = text.replaceFirst("^\\s*(-\\s+)?(path:|file:)?", "").strip();
        Stream.concat(
                Stream.of(whole.replaceAll("^[\"']|[\"']$", "")),
                Stream.of(text.split("[\\s\"',\\[\\]{}]+")))
            .filter(word -> !word.isEmpty())
            .map(word -> word.contains("$") || word.startsWith("*") ? directoryOf(word) : word)
            .forEach(names::add);
      }
    }
    return names.stream().distinct().toList();
  }

  /** Of a name with a variable or an alias, only the beginning is known. */
  private static String directoryOf(String name) {
    String known = name.replaceFirst("[^/]*[$*].*", "");
    return known.isEmpty() ? "." : known;
  }

  private static RemotePath normalized(String path) {
    List<String> parts = new ArrayList<>();
    for (String part : path.split("/")) {
      if (part.equals("..") && !parts.isEmpty()) {
        parts.removeLast();
      } else if (!part.matches("\\.{0,2}")) {
        parts.add(part.replaceAll("\\p{Cntrl}", "?"));
      }
    }
    return RemotePath.of("/" + String.join("/", parts));
  }
}
