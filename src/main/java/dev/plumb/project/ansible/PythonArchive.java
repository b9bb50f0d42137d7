package dev.plumb.project.ansible;

import dev.plumb.value.Bytes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Packs a module of Python with the {@code module_utils} that it imports, as an executable zip. */
final class PythonArchive {

  private static final String CORE = "ansible.module_utils";
  private static final String COLLECTIONS = "ansible_collections";

  private static final Pattern FROM =
      Pattern.compile(
          "(?m)(?:^|[;:])[ \\t]*from[ \\t]+([\\w.]+)[ \\t]+import[ \\t]*(\\([^)]*\\)|(?:\\\\\\n|[^\\n#])*+)");
  private static final Pattern IMPORT =
      Pattern.compile("(?m)^[ \\t]*import[ \\t]+(ansible[\\w.]+)");

  /**
   * Without {@code six}, whose parts have no files, and would make each module read the redirects.
   */
  private static final Pattern UTILITY =
      Pattern.compile(
          "(?:ansible|ansible_collections\\.(\\w+\\.\\w+)\\.plugins)\\.module_utils\\.(?!six\\b)(.+)");

  private static final Pattern WORD = Pattern.compile("\\w+");

  /** Since Ansible 2.19, these are imported by computed names. */
  private static final List<String> SERIALIZERS =
      Stream.of("c2m", "m2c")
          .map(way -> CORE + "._internal._json._profiles._module_legacy_" + way)
          .toList();

  /** Modules that restart under another interpreter read the two variables. */
  private static final String MAIN =
      """
      import runpy, sys
      runpy.run_module("NAME", {"_module_fqn": "NAME", "_modlib_path": sys.path[0]}, "__main__", True)
      """;

  private final Locations locations;
  private final ModuleFinder routing;
  private final Map<String, byte[]> files = new TreeMap<>();
  private final Set<String> seen = new HashSet<>();

  private PythonArchive(Locations locations, ModuleFinder routing) {
    this.routing = routing;
    this.locations = locations;
  }

  /** Returns the same bytes for the same files. */
  static Bytes of(ModuleFinder.Lookup.Program module, Locations locations, ModuleFinder routing) {
    PythonArchive archive = new PythonArchive(locations, routing);
    archive.files.put(
        "__main__.py", MAIN.replace("NAME", module.pythonName()).getBytes(StandardCharsets.UTF_8));
    archive.add(module.pythonName(), module.file(), false);
    SERIALIZERS.forEach(archive::require);
    return archive.zip();
  }

  /**
   * Adds a module if the name is one: it may as well be that of a function, or of a library on the
   * host.
   */
  private void require(String name) {
    if (!seen.add(name)) {
      return;
    }
    for (Path path : candidates(name)) {
      Path plain = path.resolveSibling(path.getFileName() + ".py");
      if (Files.isRegularFile(path.resolve("__init__.py"))) {
        add(name, path.resolve("__init__.py"), true);
        return;
      }
      if (Files.isRegularFile(plain)) {
        add(name, plain, false);
        return;
      }
    }
  }

  private List<Path> candidates(String name) {
    List<String> parts = List.of(name.split("\\."));
    if ((name + ".").startsWith(CORE + ".")) {
      String rest = String.join("/", parts.subList(2, parts.size()));
      return Stream.concat(
              locations.plugins("module_utils").stream().filter(_ -> !rest.isEmpty()),
              locations
                  .installation()
                  .map(ansible -> ansible.core().resolve("module_utils"))
                  .stream())
          .map(folder -> folder.resolve(rest))
          .toList();
    }
    if (parts.size() > 4 && parts.getFirst().equals(COLLECTIONS)) {
      return locations.collection(parts.get(1) + "." + parts.get(2)).stream()
          .map(folder -> folder.resolve(String.join("/", parts.subList(3, parts.size()))))
          .toList();
    }
    return List.of();
  }

  private void add(String name, Path file, boolean isPackage) {
    add(name, SourceFiles.bytes(file), isPackage);
  }

  private void add(String name, byte[] source, boolean isPackage) {
    files.put(name.replace('.', '/') + (isPackage ? "/__init__.py" : ".py"), source);
    for (String outer = parent(name); !outer.isEmpty(); outer = parent(outer)) {
      files.putIfAbsent(outer.replace('.', '/') + "/__init__.py", new byte[0]);
      require(outer);
    }
    String text = new String(source, StandardCharsets.UTF_8);
    IMPORT.matcher(text).results().forEach(found -> requireWithParents(found.group(1)));
    FROM.matcher(text)
        .results()
        .forEach(found -> {
          String from = absolute(found.group(1), isPackage ? name : parent(name));
          requireWithParents(from);
          WORD.matcher(found.group(2))
              .results()
              .forEach(word -> require(from + "." + word.group()));
        });
  }

  /** A parent may provide the name without a file, as {@code six} does. */
  private void requireWithParents(String name) {
    for (String each = name; !each.isEmpty(); each = parent(each)) {
      require(each);
    }
    Matcher utility = UTILITY.matcher(name);
    if (utility.matches()
        && !files.containsKey(name.replace('.', '/') + ".py")
        && candidates(name).stream().noneMatch(Files::isDirectory)) {
      routing
          .redirect("module_utils", Optional.ofNullable(utility.group(1)), utility.group(2))
          .ifPresent(target -> addAlias(name, target));
    }
  }

  private void addAlias(String name, String written) {
    String target =
        written.startsWith(COLLECTIONS)
            ? written
            : written.replaceFirst("^\\w+\\.\\w+", COLLECTIONS + ".$0.plugins.module_utils");
    add(
        name,
        Bytes.utf8(
                "import sys\nimport %s as moved\nsys.modules[__name__] = moved\n".formatted(target))
            .toArray(),
        false);
  }

  private static String absolute(String imported, String fromPackage) {
    String rest = imported.replaceFirst("^\\.+", "");
    if (rest.equals(imported)) {
      return imported;
    }
    String base = fromPackage;
    for (int dots = imported.length() - rest.length(); dots > 1; dots--) {
      base = parent(base);
    }
    return rest.isEmpty() ? base : base + "." + rest;
  }

  private static String parent(String name) {
    return name.substring(0, Math.max(0, name.lastIndexOf('.')));
  }

  private Bytes zip() {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (Map.Entry<String, byte[]> file : files.entrySet()) {
        ZipEntry entry = new ZipEntry(file.getKey());
        entry.setTimeLocal(LocalDateTime.of(2000, 1, 1, 0, 0));
        zip.putNextEntry(entry);
        zip.write(file.getValue());
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return Bytes.of(bytes.toByteArray());
  }
}
