package dev.plumb.fleet.files;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.engine.files.IgnoreRules;
import dev.plumb.engine.files.TarWriter;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileTree;
import dev.plumb.value.Sha256;
import dev.plumb.value.Value;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;

/**
 * The files of a project as they travel to workers: everything below its directory but hidden files
 * at the top, such as {@code .git}, and what {@code .plumbignore} excludes.
 *
 * @param texts the files by their paths, as texts
 * @param omitted the paths that were left out
 * @param attributes those of each path, if a file mentions {@code filetree}
 * @param archive a compressed tar file, which also has the omitted and the encrypted paths, the
 *     attributes and the history
 */
public record Bundle(
    Map<String, String> texts,
    NavigableSet<String> omitted,
    Value.Entries attributes,
    Bytes archive) {
  private static final String OMITTED = ".plumb-omitted";
  private static final String ATTRIBUTES = ".plumb-attributes";
  private static final String ENCRYPTED = ".plumb-encrypted";
  private static final String HISTORY = ".plumb-history";

  private static final String IGNORED = ".plumbignore";

  private static final long MAX_SIZE = 64L << 20;

  public Sha256 sha256() {
    return archive.sha256();
  }

  public static NavigableSet<String> omittedFrom(Path unpacked) {
    return paths(unpacked.resolve(OMITTED));
  }

  /** Returns the paths that the submitter's git encrypts; empty for plumb 0.6.0 and older. */
  static Optional<Set<String>> encryptedIn(Path unpacked) {
    return Optional.of(unpacked.resolve(ENCRYPTED)).filter(Files::exists).map(Bundle::paths);
  }

  private static NavigableSet<String> paths(Path list) {
    return Stream.of(attachment(list).split("\0"))
        .filter(path -> !path.isEmpty())
        .collect(Collectors.toCollection(TreeSet::new));
  }

  public static Value.Entries attributesIn(Path unpacked) {
    return JsonReader.readObject(attachment(unpacked.resolve(ATTRIBUTES))).orElseThrow();
  }

  public static String historyOf(Path unpacked) {
    return attachment(unpacked.resolve(HISTORY));
  }

  private static String attachment(Path file) {
    try {
      return Files.readString(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns a test for the files that a bundle of a directory would have. */
  public static Predicate<Path> filesOf(Path folder) {
    Packer packer = new Packer(folder);
    return file ->
        file.normalize().startsWith(folder)
            && Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)
            && !packer.leavesOut(folder.relativize(file.normalize()).toString());
  }

  /**
   * Packs a directory.
   *
   * @param history describes its commits
   * @throws BadInputException if it is too large
   */
  public static Bundle of(Path folder, String history) {
    Packer packer = new Packer(folder);
    ByteArrayOutputStream archive = new ByteArrayOutputStream();
    Value.Entries attributes;
    try {
      Files.walkFileTree(folder, packer);
      attributes = packer.attributes();
      packer.entries.add(
          new FileTree.Entry.File(ATTRIBUTES, Content.utf8(JsonWriter.write(attributes)), false));
      packer.entries.add(
          new FileTree.Entry.File(OMITTED, Content.utf8(String.join("\0", packer.omitted)), false));
      packer.entries.add(new FileTree.Entry.File(HISTORY, Content.utf8(history), false));
      packer.entries.add(
          new FileTree.Entry.File(ENCRYPTED, Content.utf8(packer.encrypted()), false));
      packer.entries.sort(Comparator.comparing(FileTree.Entry::path));
      try (OutputStream out = new GZIPOutputStream(archive)) {
        TarWriter.write(new FileTree(folder.toString(), packer.entries), true, out);
      }
    } catch (IOException e) {
      throw new BadInputException(
          "Project not readable", "%s cannot be read: %s.".formatted(folder, e));
    }
    return new Bundle(packer.texts, packer.omitted, attributes, Bytes.of(archive.toByteArray()));
  }

  private static final class Packer extends SimpleFileVisitor<Path> {
    private final Path folder;
    private final IgnoreRules ignored;
    private final List<FileTree.Entry> entries = new ArrayList<>();
    private final Map<String, String> texts = new LinkedHashMap<>();
    private final NavigableSet<String> omitted = new TreeSet<>();
    private long size;

    private Packer(Path folder) {
      this.folder = folder;
      Path rules = folder.resolve(IGNORED);
      try {
        this.ignored = IgnoreRules.parse(Files.exists(rules) ? InputFile.text(rules) : "");
      } catch (IOException e) {
        throw new BadInputException(
            "Project not readable", "%s cannot be read: %s.".formatted(rules, e));
      }
    }

    /** With times, each new checkout is another bundle, so most projects go without. */
    private Value.Entries attributes() throws IOException {
      Map<String, Value> all = new TreeMap<>();
      if (texts.values().stream().anyMatch(text -> text.contains("filetree"))) {
        for (FileTree.Entry entry : entries) {
          all.put(entry.path(), ControlPaths.LOCAL.attributes(folder.resolve(entry.path())));
        }
      }
      return Value.map(all);
    }

    private String encrypted() {
      return ControlPaths.LOCAL
          .encryptedByGit(texts.keySet().stream().map(folder::resolve).toList())
          .stream()
          .map(file -> folder.relativize(file).toString())
          .sorted()
          .collect(Collectors.joining("\0"));
    }

    private boolean leavesOut(String path) {
      return path.startsWith(".") || ignored.excludes(path);
    }

    @Override
    public FileVisitResult preVisitDirectory(Path path, BasicFileAttributes attributes) {
      String name = folder.relativize(path).toString();
      if (name.isEmpty()) {
        return FileVisitResult.CONTINUE;
      }
      if (leavesOut(name)) {
        omitted.add(name);
        return FileVisitResult.SKIP_SUBTREE;
      }
      entries.add(new FileTree.Entry.Folder(name));
      return FileVisitResult.CONTINUE;
    }

    @Override
    public FileVisitResult visitFile(Path path, BasicFileAttributes attributes) throws IOException {
      String name = folder.relativize(path).toString();
      if (leavesOut(name)) {
        omitted.add(name);
        return FileVisitResult.CONTINUE;
      }
      if (attributes.isSymbolicLink()) {
        Path target = Files.readSymbolicLink(path);
        if (!path.resolveSibling(target).normalize().startsWith(folder)) {
          throw new BadInputException(
              "Link outside the project",
              "%s leads to %s, which workers do not get. Replace it with a copy, or list it in %s."
                  .formatted(name, target, IGNORED));
        }
        if (target.isAbsolute()
            || leavesOut(folder.relativize(path.resolveSibling(target).normalize()).toString())) {
          omitted.add(name);
        } else {
          entries.add(new FileTree.Entry.Link(name, target.toString()));
        }
      } else if (attributes.isRegularFile()) {
        size += attributes.size();
        if (size > MAX_SIZE) {
          throw new BadInputException(
              "Project too large",
              "%s has more than %d MiB. List what workers do not need in %s."
                  .formatted(folder, MAX_SIZE >> 20, IGNORED));
        }
        byte[] bytes = Files.readAllBytes(path);
        int mode = (int) Files.getAttribute(path, "unix:mode") & 07777;
        entries.add(
            new FileTree.Entry.File(name, new Content.Inline(Bytes.of(bytes)), new FileMode(mode)));
        texts.put(name, new String(bytes, StandardCharsets.UTF_8));
      }
      return FileVisitResult.CONTINUE;
    }
  }
}
