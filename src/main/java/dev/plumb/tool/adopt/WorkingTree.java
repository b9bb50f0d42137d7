package dev.plumb.tool.adopt;

import dev.plumb.change.TextDiff;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Ciphertext;
import dev.plumb.diagnostic.InputFile;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.DiffNote;
import dev.plumb.engine.task.FileSecrets;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.value.Bytes;
import dev.plumb.value.ControlPaths;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The files of the project: which of them plumb may replace, and the edits that it has for them.
 */
public final class WorkingTree {

  private static final String COPIES = ".plumb/adopt";
  private static final String FORMAT = "plumb_adopt 1";
  private static final Pattern OWN_YAML =
      Pattern.compile(
          "(?s)(.*/)?((group|host)_vars/.*|(vars|defaults|tasks|handlers)/[^/]*\\.(ya?ml|json))");

  /**
   * @param before empty for a new file
   */
  private record Edit(Optional<Bytes> before, Bytes after, boolean isPrivate) {}

  private final Path root;
  private final Path working;
  private final boolean isRepository;
  private final Map<String, String> variables;

  /** By real paths. */
  private final Map<Path, Edit> edits = new LinkedHashMap<>();

  private final Set<Bytes> privateTexts = new HashSet<>();

  public WorkingTree(Path root, ProcessEnvironment environment) {
    this.root = real(root);
    this.working = real(environment.workingDirectory());
    this.isRepository = Files.exists(root.resolve(".git"));
    this.variables = environment.variables();
  }

  static Path locate(String name) {
    return Path.of(name).toAbsolutePath().normalize();
  }

  static Path locate(Place place) {
    return locate(place.source().name());
  }

  static Path real(Path path) {
    try {
      return path.toRealPath();
    } catch (IOException _) {
      return path.toAbsolutePath().normalize();
    }
  }

  String shown(Path path) {
    return (path.startsWith(working) ? working.relativize(path) : path).toString();
  }

  String shown(Place place) {
    String name = place.source().name();
    return Files.exists(locate(name)) ? shown(locate(name)) + ":" + place.line() : name;
  }

  /** Returns the content of a source, if plumb may replace it. */
  Bytes replaceable(Path named) {
    Path path = real(named);
    String name = shown(named);
    if (Files.isSymbolicLink(named)) {
      throw new NotAdoptableException(
          "Its source %s is a link, so others may use the file too. Edit %s."
              .formatted(name, shown(path)));
    }
    if (!path.startsWith(root)) {
      throw new NotAdoptableException(
          "Its source %s is outside the project. Edit it there.".formatted(path));
    }
    for (Path around = path.resolveSibling("");
        around != null && !around.equals(root);
        around = around.getParent()) {
      if (Files.exists(around.resolve("meta/.galaxy_install_info"))
          || (Files.exists(around.resolve("MANIFEST.json"))
              && Files.exists(around.resolve("FILES.json")))
          || Files.exists(around.resolve(".git"))) {
        throw new NotAdoptableException(
            "Its source %s belongs to %s, whose next installation would drop the edit. Use a variable of the role, or a file of your own."
                .formatted(name, shown(around)));
      }
    }
    String relative = root.relativize(path).toString();
    if (OWN_YAML.matcher(relative).matches()
        && !relative.matches("(?s)(.*/)?(files|templates)/.*")) {
      throw new NotAdoptableException("plumb rewrites no variables and tasks. Edit " + name + ".");
    }
    Bytes stored = read(path);
    if (Ciphertext.isVault(stored.toArray())) {
      throw new NotAdoptableException(
          "Its source is encrypted. Edit it:\n    plumb vault edit " + name);
    }
    if (isRepository && !edits.containsKey(path)) {
      requireCommitted(relative, name);
    }
    return stored;
  }

  /** Returns the output of git; empty if its status is not 0. */
  private Optional<String> git(String... words) throws IOException {
    return git(Bytes.EMPTY, words);
  }

  /**
   * @param input git must read all of it before it prints much
   */
  private Optional<String> git(Bytes input, String... words) throws IOException {
    List<String> command = new ArrayList<>(List.of("git", "-C", root.toString()));
    command.addAll(List.of(words));
    ProcessBuilder git = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.DISCARD);
    git.environment().putAll(variables);
    git.environment().put("GIT_OPTIONAL_LOCKS", "0");
    Process process = git.start();
    try (OutputStream stdin = process.getOutputStream()) {
      stdin.write(input.toArray());
    }
    String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    return Optional.of(output).filter(_ -> process.onExit().join().exitValue() == 0);
  }

  /** Returns whether git is known to ignore a new file. */
  boolean isIgnored(Path file) {
    return gitConfirms(Stream.of("check-ignore", "--", file.toString()));
  }

  /**
   * Returns whether files are known to be as in a commit.
   *
   * @param commit a text of the host's record
   */
  boolean areAsIn(String commit, Set<Path> files) {
    return commit.matches("\\p{XDigit}{7,64}")
        && gitConfirms(
            Stream.concat(
                Stream.of("--literal-pathspecs", "diff", "--quiet", commit, "--"),
                files.stream().map(file -> real(file).toString())));
  }

  /**
   * Returns the text that a file is known to have in a commit.
   *
   * @param commit a text of the host's record
   */
  Optional<String> textIn(String commit, Path file) {
    try {
      return isRepository && commit.matches("\\p{XDigit}{7,64}") && real(file).startsWith(root)
          ? git("cat-file", "blob", commit + ":" + root.relativize(real(file)))
          : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    }
  }

  /** Returns a sentence for each edit that a commit would not keep as it is. */
  List<String> lossesInGit() {
    List<String> losses = new ArrayList<>();
    for (Path path : isRepository ? edits.keySet() : Set.<Path>of()) {
      String name = root.relativize(real(path)).toString();
      try {
        String entry = git("--literal-pathspecs", "ls-files", "-v", "--eol", "--", name).orElse("");
        if (entry.matches("(?s)[Sa-z] .*")) {
          losses.add(
              "git does not see the edit of %s. Before you commit, run \"git update-index %s\" on it."
                  .formatted(
                      shown(path),
                      entry.matches("(?s)[Ss].*")
                          ? "--no-skip-worktree"
                          : "--no-assume-unchanged"));
        }
        // git leaves a file alone whose stored version has CRLF.
        if (!entry.matches("(?s). i/(crlf|mixed).*")
            && losesCrlf(name, Objects.requireNonNull(edits.get(path)).after())) {
          losses.add(
              "git would store %s without its CRLF, so a clone may differ from the host. Give it \"-text\" in .gitattributes."
                  .formatted(shown(path)));
        }
      } catch (IOException e) {
        losses.add(
            "plumb cannot tell whether git keeps %s: %s.".formatted(shown(path), e.getMessage()));
      }
    }
    return losses;
  }

  /** A checkout takes back what a filter or {@code eol=crlf} does. */
  private boolean losesCrlf(String name, Bytes content) throws IOException {
    return content.text().contains("\r\n")
        && git("check-attr", "filter", "eol", "--", name)
            .filter(
                found -> found.contains(": filter: unspecified") && !found.contains(": eol: crlf"))
            .isPresent()
        && !git(content, "hash-object", "--stdin", "--path=" + name)
            .equals(git(content, "hash-object", "--stdin", "--no-filters"));
  }

  private boolean gitConfirms(Stream<String> words) {
    try {
      return isRepository && git(words.toArray(String[]::new)).isPresent();
    } catch (IOException _) {
      return false;
    }
  }

  private void requireCommitted(String relative, String name) {
    String status;
    try {
      status =
          git(
                  "--literal-pathspecs",
                  "status",
                  "--porcelain",
                  "--ignored",
                  "--untracked-files=all",
                  "--",
                  relative)
              .orElseThrow(() -> new IOException("\"git status\" has failed"));
    } catch (IOException e) {
      throw new NotAdoptableException(
          "plumb cannot tell whether %s has uncommitted edits: %s."
              .formatted(name, e.getMessage()));
    }
    if (!status.isEmpty()) {
      throw new NotAdoptableException(
          status.startsWith("!!")
              ? "git ignores its source %s, so the edit would not be kept. Edit it yourself."
                  .formatted(name)
              : "Its source %s has uncommitted edits. Commit them first.".formatted(name));
    }
  }

  private Bytes read(Path path) {
    try {
      return Bytes.of(InputFile.bytes(path));
    } catch (IOException | BadInputException _) {
      throw new NotAdoptableException(
          "Its source " + shown(path) + " cannot be read, or is too large.");
    }
  }

  /** Returns the spaces before the entries of a file that is a list in YAML. */
  String indentationOfList(Path file) {
    return read(file)
        .utf8()
        .lines()
        .filter(line -> line.matches(" *-( .*)?"))
        .findFirst()
        .map(line -> line.substring(0, line.indexOf('-')))
        .orElse("");
  }

  /** Notes that a later edit with this content has text of a private file of the host. */
  void keepPrivate(Bytes content) {
    privateTexts.add(content);
  }

  void replace(Path named, Bytes before, Bytes after) {
    Edit earlier = edits.get(real(named));
    boolean isPrivate = privateTexts.contains(after) || (earlier != null && earlier.isPrivate());
    edits.put(real(named), new Edit(Optional.of(before), after, isPrivate));
  }

  void create(Path path, Bytes content) {
    edits.put(path, new Edit(Optional.empty(), content, privateTexts.contains(content)));
  }

  /** Returns the new contents of the files that exist. */
  Map<Path, Bytes> replacements() {
    Map<Path, Bytes> all = new LinkedHashMap<>();
    edits.forEach((path, edit) -> edit.before().ifPresent(_ -> all.put(path, edit.after())));
    return all;
  }

  boolean isUnchanged() {
    return edits.isEmpty();
  }

  /** Returns the masked lines of a unified diff of all edits. */
  List<String> diff(Secrets secrets) {
    List<String> lines = new ArrayList<>();
    Set<Path> encrypted = ControlPaths.LOCAL.encryptedByGit(edits.keySet());
    edits.forEach((path, edit) -> {
      String name = shown(path);
      if (encrypted.contains(path) || edit.isPrivate()) {
        lines.add(
            DiffNote.of(
                name,
                encrypted.contains(path)
                    ? "a filter of git may encrypt it"
                    : "the host's file is private; read it before you commit"));
        return;
      }
      Bytes before = edit.before().orElse(Bytes.EMPTY);
      List<String> diff = TextDiff.unified(name, before.utf8(), edit.after().utf8());
      if (diff.size() < 2) {
        lines.add(
            !diff.isEmpty()
                ? diff.getFirst()
                : edit.before().isEmpty()
                    ? "New empty file " + name
                    : "Only line endings or the encoding differ in " + name);
        return;
      }
      lines.add("--- " + (edit.before().isPresent() ? name : "/dev/null"));
      lines.add("+++ " + name);
      FileSecrets masks = secrets.of(name, "", before, edit.after(), false);
      // Secrets has examined the new lines.
      diff.subList(2, diff.size())
          .forEach(line ->
              lines.add(
                  line.matches("(?s)[- ].*")
                      ? line.charAt(0) + masks.mask(line.substring(1))
                      : line));
    });
    return lines;
  }

  /** Writes the edits. Without git, returns the directory that has copies of the former files. */
  Optional<String> write() {
    Path current = root;
    boolean keepsCopies = !isRepository && !replacements().isEmpty();
    try (StagedFiles staged = new StagedFiles()) {
      for (Map.Entry<Path, Edit> each : edits.entrySet()) {
        current = each.getKey();
        if (each.getValue().before().isPresent()
            && !each.getValue().before().get().equals(Bytes.of(Files.readAllBytes(current)))) {
          throw new IOException("it has changed in the meantime");
        }
      }
      if (keepsCopies) {
        current = root.resolve(COPIES);
        keepCopies(current);
      }
      // A new playbook appears only after its sources.
      for (Map.Entry<Path, Edit> each : List.copyOf(edits.entrySet()).reversed()) {
        current = each.getKey();
        Edit edit = each.getValue();
        if (edit.before().isPresent()) {
          staged.replace(current, edit.after());
        } else {
          staged.create(current, edit.after(), edit.isPrivate());
        }
      }
      staged.commit();
    } catch (IOException e) {
      throw new BadInputException(
          "File not written",
          "plumb cannot write %s: %s.".formatted(shown(current), e.getMessage()));
    }
    return Optional.of(shown(root.resolve(COPIES))).filter(_ -> keepsCopies);
  }

  /** A directory that names no format has the first one. */
  private void keepCopies(Path directory) throws IOException {
    Path marker = directory.resolve(".format");
    String format = Files.exists(marker) ? InputFile.text(marker).strip() : FORMAT;
    if (!format.equals(FORMAT)) {
      throw new BadInputException(
          "Unknown format",
          "%s has the format \"%s\", but this plumb writes \"%s\". Upgrade plumb."
              .formatted(shown(directory), format, FORMAT));
    }
    Files.createDirectories(directory);
    PrivateFiles.write(marker, FORMAT + "\n");
    for (Map.Entry<Path, Edit> each : edits.entrySet()) {
      if (each.getValue().before().isPresent()) {
        Bytes before = each.getValue().before().get();
        Path copy =
            directory.resolve(
                root.relativize(each.getKey()) + "." + before.sha256().hex().substring(0, 8));
        Files.createDirectories(Objects.requireNonNull(copy.getParent()));
        PrivateFiles.write(copy, before.toArray());
      }
    }
  }
}
