package dev.plumb.tool.lint;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.HashSet;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.regex.Pattern;

/** Reads the files of a project that a run has not loaded, for the names that they mention. */
final class ProjectSearch {

  private static final int MAX_FILES = 50_000;
  private static final int MAX_FILE_BYTES = 1 << 20;
  private static final int MAX_BYTES = 128 << 20;

  private static final Pattern SOURCE =
      Pattern.compile("\\.(ya?ml|ftl|j2|jinja2?|py)$|/(templates|(group|host)_vars)/");

  private static final Pattern DEFAULTS = Pattern.compile("/defaults/(main/)?[^/]+$");

  /** A playbook can be in the root of a container. Reading some of these files never ends. */
  private static final Set<String> KERNEL = Set.of("/proc", "/sys", "/dev");

  private final NameMentions mentions;
  private final Set<Path> visited = new HashSet<>();
  private int fileCount;
  private long byteCount;

  ProjectSearch(NameMentions mentions) {
    this.mentions = mentions;
  }

  /** Returns whether a limit has ended the search, so that an absence is not certain. */
  boolean isCutShort() {
    return fileCount > MAX_FILES || byteCount > MAX_BYTES;
  }

  /** Reads each file below a directory once, until nothing is sought any more. */
  void read(Path folder, BooleanSupplier isDone) {
    if (isDone.getAsBoolean() || !Files.isDirectory(folder)) {
      return;
    }
    try {
      Path root = folder.toRealPath();
      Files.walkFileTree(
          root,
          new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path inner, BasicFileAttributes attributes) {
              return (inner.equals(root) || !isForeign(inner)) && visited.add(inner)
                  ? FileVisitResult.CONTINUE
                  : FileVisitResult.SKIP_SUBTREE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
              fileCount++;
              if (attributes.isSymbolicLink()
                  && Files.isDirectory(file)
                  && (file.resolveSibling("").endsWith("roles")
                      || file.endsWith("roles")
                      || file.endsWith("templates"))) {
                read(file, isDone);
              } else {
                readFile(file);
              }
              return isCutShort() || isDone.getAsBoolean()
                  ? FileVisitResult.TERMINATE
                  : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) {
              // No run can read it either.
              return FileVisitResult.CONTINUE;
            }
          });
    } catch (IOException _) {
      // The directory has been removed meanwhile.
      return;
    }
  }

  private static boolean isForeign(Path folder) {
    String name = String.valueOf(folder.getFileName());
    return (name.startsWith(".") && !name.equals(".ansible"))
        || name.equals("node_modules")
        || KERNEL.contains(folder.toString())
        || Files.exists(folder.resolve("pyvenv.cfg"));
  }

  private void readFile(Path file) {
    String name = file.toString();
    boolean isSource = SOURCE.matcher(name).find();
    try {
      if (!Files.isRegularFile(file)
          || Files.size(file) == 0
          || Files.size(file) > MAX_FILE_BYTES
          || (!isSource && name.endsWith(".md"))) {
        return;
      }
      byte[] bytes = Files.readAllBytes(file);
      byteCount += bytes.length;
      String text = new String(bytes, StandardCharsets.UTF_8);
      if (DEFAULTS.matcher(name).find()) {
        mentions.readDefaults(text);
      } else if (isSource) {
        mentions.read(text);
      } else {
        mentions.readExpressions(text);
      }
    } catch (IOException _) {
      // No run can read it either.
      return;
    }
  }
}
