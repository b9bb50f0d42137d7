package dev.plumb.history;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.playbook.Play;
import dev.plumb.playbook.Playbook;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.value.Bytes;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The directory of a run's first playbook. git runs only once a commit is needed. */
public final class GitCheckout implements ProjectCheckout {

  private static final String COMMIT = "[0-9a-f]{40,64}";

  /** Untracked files that are no input of a run: hidden ones, and reports and logs at the top. */
  private static final String NO_INPUT =
      "\\?\\? ((.*/)?\\..*|.*\\.(retry|plan|pyc)|[^/]*(?<!\\.yml|\\.yaml|\\.ini))";

  private final List<Path> files;
  private final Path directory;
  private final Path working;
  private final Set<String> withImports = new HashSet<>();
  private final Optional<String> name;
  private final String inventory;
  private final Path root;
  private volatile List<String> identities = List.of();
  private volatile @Nullable String revision;
  private final Map<String, Boolean> superseded = new ConcurrentHashMap<>();
  private final Map<String, String> variables;
  private final Map<List<String>, Optional<String>> answers = new ConcurrentHashMap<>();

  /** Creates the checkout of a project without a name. */
  public GitCheckout(List<Playbook> playbooks, ProcessEnvironment environment) {
    this(playbooks, _ -> Optional.empty(), List.of(), environment);
  }

  /**
   * @param names returns the name of the project that contains a directory
   */
  public GitCheckout(
      List<Playbook> playbooks,
      Function<Path, Optional<String>> names,
      List<String> inventories,
      ProcessEnvironment environment) {
    this.working = environment.workingDirectory().toAbsolutePath().normalize();
    this.files = playbooks.stream().map(each -> working.resolve(each.file()).normalize()).toList();
    this.directory =
        files.isEmpty()
            ? working
            : Objects.requireNonNullElse(files.getFirst().getParent(), working);
    this.root =
        repository()
            .orElse(
                directory.startsWith(working) && Files.exists(working.resolve("plumb.yml"))
                    ? working
                    : directory);
    this.variables = environment.variables();
    this.name = names.apply(directory);
    this.inventory = String.join(",", inventories.stream().map(this::relative).toList());
    for (Playbook playbook : playbooks) {
      withImports.add(relative(playbook.file()));
      for (Play play : playbook.plays()) {
        withImports.add(fileOf(play));
      }
    }
  }

  @Override
  public LastApplied describe(Event.RunStarted run) {
    return new LastApplied(
        run.id(),
        run.startedAt().truncatedTo(ChronoUnit.SECONDS).toString(),
        ProcessEnvironment.description().split(",", 2)[0],
        Objects.toString(root.getFileName(), "/"),
        playbook(),
        head().orElse(""));
  }

  private String relative(String file) {
    Path path = working.resolve(file).normalize();
    return (path.startsWith(root) ? root.relativize(path) : path).toString();
  }

  @Override
  public String fileOf(Play play) {
    return relative(play.place().source().name());
  }

  @Override
  public String inventory() {
    return inventory;
  }

  @Override
  public boolean runs(String names) {
    return withImports.containsAll(List.of(names.split(",")));
  }

  @Override
  public boolean hasPlaybooks(String names) {
    return Stream.of(names.split(",")).allMatch(each -> new File(root.toFile(), each).isFile());
  }

  private Optional<Path> repository() {
    for (Path each = directory; each != null; each = each.getParent()) {
      if (Files.exists(each.resolve(".git"))) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
  }

  private Optional<String> head() {
    return repository().flatMap(_ -> git("rev-parse", "HEAD")).filter(head -> head.matches(COMMIT));
  }

  private Optional<String> git(String... arguments) {
    return answers.computeIfAbsent(List.of(arguments), this::run);
  }

  private Optional<String> run(List<String> arguments) {
    ProcessBuilder git =
        new ProcessBuilder("git", "-C", directory.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    git.command().addAll(arguments);
    git.environment().putAll(variables);
    // A partial clone would ask its remote for a missing commit.
    git.environment().put("GIT_NO_LAZY_FETCH", "1");
    git.environment().put("GIT_OPTIONAL_LOCKS", "0");
    try {
      Process process = git.start();
      process.getOutputStream().close();
      String out = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      return process.waitFor() == 0 ? Optional.of(out.strip()) : Optional.empty();
    } catch (IOException _) {
      return Optional.empty();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return Optional.empty();
    }
  }

  /** Returns the checkout of a fleet's worker, which has a new directory for each run. */
  public GitCheckout inFleet() {
    identities = List.of("fleet");
    return this;
  }

  /** Returns the directory to which the names of playbooks are relative. */
  public Path root() {
    return root;
  }

  @Override
  public String playbook() {
    return String.join(",", files.stream().map(file -> root.relativize(file).toString()).toList());
  }

  /** A project is known by its name, else by its origin, else as a directory on this machine. */
  @Override
  public List<String> identities() {
    if (identities.isEmpty()) {
      String machine = ProcessEnvironment.description().replaceAll("^[^@]*@|,.*", "");
      identities =
          Stream.of(name.map("project "::concat), origin(), Optional.of(root.toString()))
              .flatMap(Optional::stream)
              .map(where -> where.startsWith("/") ? machine + Path.of(where).normalize() : where)
              .map(where -> Bytes.utf8(where).sha256().hex().substring(0, 12))
              .distinct()
              .toList();
    }
    return identities;
  }

  /**
   * Returns the address without protocol, user and suffix. Each check needs it, so git runs only in
   * a worktree.
   */
  private Optional<String> origin() {
    Optional<String> url;
    try {
      url =
          Files.readAllLines(root.resolve(".git/config")).stream()
              .map(String::strip)
              .dropWhile(line -> !line.equals("[remote \"origin\"]"))
              .skip(1)
              .takeWhile(line -> !line.startsWith("["))
              .filter(line -> line.startsWith("url") && line.contains("="))
              .map(line -> line.split("=", 2)[1].strip())
              .findFirst();
    } catch (IOException _) {
      url = repository().flatMap(_ -> git("config", "remote.origin.url"));
    }
    return url.map(
        text ->
            text.replaceFirst("^(\\w+://)?([^/]*@)?", "")
                .replaceFirst(":(\\d+/|/)?", "/")
                .replaceFirst("/?(\\.git)?/?$", ""));
  }

  @Override
  public String revision() {
    if (revision == null) {
      revision =
          repository().isEmpty()
              ? ""
              : head().orElse("") + (isClean() ? "" : "+" + identities().getLast());
    }
    return revision;
  }

  private boolean isClean() {
    return head().isPresent()
        && git("status", "--porcelain", "-z", "--untracked-files=all")
            .filter(
                status ->
                    Stream.of(status.split("\0"))
                        .allMatch(line -> line.isEmpty() || line.matches(NO_INPUT)))
            .isPresent();
  }

  private static String commit(String revision) {
    return revision.split("\\+", 2)[0];
  }

  @Override
  public boolean has(String revision) {
    return commit(revision).matches(COMMIT)
        && head().isPresent()
        && git("cat-file", "-e", commit(revision)).isPresent();
  }

  @Override
  public boolean hasHistory() {
    return head().isPresent()
        && git("rev-parse", "--is-shallow-repository").equals(Optional.of("false"));
  }

  @Override
  public Age age(String revision) {
    String commit = commit(revision);
    if (commit.isEmpty() || contains(commit) || isParent(commit)) {
      return revision.equals(commit) || revision.endsWith("+" + identities().getLast())
          ? new Age.NotNewer()
          : new Age.Unknown("it was applied with uncommitted changes of another checkout");
    }
    if (has(commit)) {
      if (isAncestor("HEAD", commit) || (hasHistory() && isAncestor(commit, "origin/HEAD"))) {
        return new Age.Newer();
      }
      if (hasHistory()) {
        return new Age.Unknown("its commit was rewritten or is on another branch");
      }
    }
    if (head().isEmpty()) {
      return new Age.Unknown("git cannot read the history of this checkout");
    }
    return new Age.Unknown(hasHistory() ? "this clone lacks its commit" : "this clone is shallow");
  }

  @Override
  public boolean contains(String commit) {
    return commit.matches(COMMIT)
        && head().filter(head -> head.equals(commit) || isAncestor(commit, "HEAD")).isPresent();
  }

  private boolean isAncestor(String earlier, String later) {
    return git("merge-base", "--is-ancestor", earlier, later).isPresent();
  }

  /** A commit names its parents, even in a shallow clone that lacks them. */
  private boolean isParent(String commit) {
    return head()
        .flatMap(head -> git("cat-file", "commit", head))
        .orElse("")
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .anyMatch(("parent " + commit)::equals);
  }

  @Override
  public boolean supersedes(String applied) {
    return superseded.computeIfAbsent(
        applied, _ -> !contains(applied) && isClean() && !(age(applied) instanceof Age.Newer));
  }

  @Override
  public boolean isOtherInventory(String names) {
    if (names.equals(inventory)) {
      return false;
    }
    List<String> own = List.of(inventory.split(","));
    List<String> others = List.of(names.split(","));
    return Collections.disjoint(own, others)
        && Stream.concat(own.stream(), others.stream())
            .allMatch(each -> !each.isEmpty() && new File(root.toFile(), each).exists());
  }
}
