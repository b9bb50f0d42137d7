package dev.plumb.tool.history;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.Bytes;
import dev.plumb.value.ControlPaths;
import dev.plumb.value.Value;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The directory of a run's first playbook. git runs only once a commit is needed. */
public final class GitCheckout implements ProjectCheckout {

  private final List<Path> files;
  private final Path directory;
  private final Path working;
  private final Set<String> withImports = new HashSet<>();
  private final Optional<String> name;
  private final String inventory;

  /** What an empty name stands for: older records do not name the default inventory. */
  private final String defaultInventory;

  private final Map<String, Boolean> otherInventories = new ConcurrentHashMap<>();
  private final List<Play> plays = new ArrayList<>();
  private final Path root;
  private volatile List<String> identities = List.of();
  private volatile @Nullable String revision;
  private final Map<String, Boolean> superseded = new ConcurrentHashMap<>();
  private final CommitHistory history;
  private final ControlPaths paths;

  /** The run of which this process does a part. */
  private final Optional<LastApplied> submitted;

  /** Creates the checkout of a project without a name. */
  public GitCheckout(List<Playbook> playbooks, ProcessEnvironment environment) {
    this(playbooks, _ -> Optional.empty(), List.of(), List.of(), environment);
  }

  /**
   * @param names returns the name of the project that contains a directory
   * @param defaults the inventories of a command that names none
   */
  public GitCheckout(
      List<Playbook> playbooks,
      Function<Path, Optional<String>> names,
      List<String> inventories,
      List<String> defaults,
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
    this.history =
        new GitHistory(
            Files.isSymbolicLink(directory) ? root : directory,
            repository().isPresent(),
            environment.variables());
    this.paths = ControlPaths.LOCAL;
    this.submitted = Optional.empty();
    this.name = names.apply(directory);
    this.defaultInventory = String.join(",", defaults.stream().map(this::relative).toList());
    this.inventory =
        inventories.isEmpty()
            ? defaultInventory
            : String.join(",", inventories.stream().map(this::relative).toList());
    addFiles(playbooks);
  }

  /**
   * Creates the checkout of a fleet's submitter, on a worker.
   *
   * @param described by {@link #describeForWorkers}
   * @param snapshot from {@link #historyForWorkers}
   */
  public GitCheckout(
      List<Playbook> playbooks, Value.Entries described, String snapshot, ControlPaths paths) {
    UnaryOperator<String> field = key -> described.get(key).orElseThrow().toString();
    this.paths = paths;
    this.working = paths.absolute(Path.of(""));
    this.directory = working;
    this.files = playbooks.stream().map(each -> paths.absolute(Path.of(each.file()))).toList();
    this.root = Path.of(field.apply("root"));
    this.history = HistorySnapshot.of(snapshot);
    this.name = Optional.empty();
    this.inventory = field.apply("inventory");
    this.defaultInventory = described.get("default_inventory").map(Value::toString).orElse("");
    this.identities = List.of(field.apply("identities").split(","));
    this.submitted =
        Optional.of(describe(field.apply("run"), field.apply("time"), field.apply("user")));
    addFiles(playbooks);
  }

  public Value.Entries describeForWorkers(Event.RunStarted run) {
    LastApplied by = describe(run);
    return Value.object(
        "root",
        root,
        "inventory",
        inventory,
        "default_inventory",
        defaultInventory,
        "identities",
        String.join(",", identities()),
        "run",
        by.run(),
        "time",
        by.time(),
        "user",
        by.user());
  }

  /** Hosts can name any commit, so this lists all of them. */
  public String historyForWorkers() {
    return history.snapshot();
  }

  private void addFiles(List<Playbook> playbooks) {
    for (Playbook playbook : playbooks) {
      withImports.add(relative(playbook.file()));
      for (Play play : playbook.plays()) {
        withImports.add(fileOf(play));
        plays.add(play);
      }
    }
  }

  @Override
  public LastApplied describe(Event.RunStarted run) {
    return submitted.isPresent()
        ? submitted.get()
        : describe(
            run.id(),
            run.startedAt().truncatedTo(ChronoUnit.SECONDS).toString(),
            ProcessEnvironment.description().split(",", 2)[0]);
  }

  private LastApplied describe(String run, String time, String user) {
    return new LastApplied(
        run,
        time,
        user,
        Objects.toString(root.getFileName(), "/"),
        playbook(),
        history.head().orElse(""));
  }

  private String relative(String file) {
    Path path = paths.absolute(working.resolve(file));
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
    return Stream.of(names.split(",")).allMatch(each -> mayBe(each, File::isFile));
  }

  /** What a worker cannot see counts as present, which keeps its things from being leftovers. */
  private boolean mayBe(String name, Predicate<File> kind) {
    try {
      return kind.test(paths.locate(new File(root.toFile(), name).toPath()).toFile());
    } catch (InvalidPathException _) {
      return false;
    } catch (BadInputException _) {
      return true;
    }
  }

  private Optional<Path> repository() {
    for (Path each = directory; each != null; each = each.getParent()) {
      if (Files.exists(each.resolve(".git"))) {
        return Optional.of(each);
      }
    }
    return Optional.empty();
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
      url =
          history instanceof GitHistory own
              ? own.git("config", "remote.origin.url")
              : Optional.empty();
    }
    return url.map(text ->
        text.replaceFirst("^(\\w+://)?([^/]*@)?", "")
            .replaceFirst(":(\\d+/|/)?", "/")
            .replaceFirst("/?(\\.git)?/?$", ""));
  }

  @Override
  public String revision() {
    if (revision == null) {
      revision =
          !history.isRepository()
              ? ""
              : history.head().orElse("") + (history.isClean() ? "" : "+" + identities().getLast());
    }
    return revision;
  }

  private static String commit(String revision) {
    return revision.split("\\+", 2)[0];
  }

  @Override
  public boolean has(String revision) {
    return history.has(commit(revision));
  }

  @Override
  public boolean hasHistory() {
    return history.isComplete();
  }

  @Override
  public Age age(String revision) {
    String commit = commit(revision);
    if (commit.isEmpty() || contains(commit) || history.isParent(commit)) {
      return revision.equals(commit) || revision.endsWith("+" + identities().getLast())
          ? new Age.NotNewer()
          : new Age.Unknown("it was applied with uncommitted changes of another checkout");
    }
    if (has(commit)) {
      if (history.isNewer(commit)) {
        return new Age.Newer();
      }
      if (hasHistory()) {
        return new Age.Unknown("its commit was rewritten or is on another branch");
      }
    }
    if (history.head().isEmpty()) {
      return new Age.Unknown("git cannot read the history of this checkout");
    }
    return new Age.Unknown(hasHistory() ? "this clone lacks its commit" : "this clone is shallow");
  }

  @Override
  public Age ageByRemote(String revision) {
    if (age(commit(revision)) instanceof Age.Unknown && history instanceof GitHistory own) {
      own.fetchOnce();
    }
    return age(revision);
  }

  @Override
  public boolean contains(String commit) {
    return history.contains(commit);
  }

  @Override
  public boolean supersedes(String applied) {
    return superseded.computeIfAbsent(
        applied,
        _ -> !contains(applied) && history.isClean() && !(age(applied) instanceof Age.Newer));
  }

  @Override
  public boolean isOtherInventory(String names) {
    return !names.equals(inventory)
        && otherInventories.computeIfAbsent(
            names.isEmpty() ? defaultInventory : names, this::isApart);
  }

  private boolean isApart(String names) {
    List<String> own = List.of(inventory.split(","));
    List<String> others = List.of(names.split(","));
    return !covers(own, others)
        && !covers(others, own)
        && Stream.concat(own.stream(), others.stream())
            .allMatch(each -> !each.isEmpty() && mayBe(each, File::exists));
  }

  /** An inventory with one more source is still the same, but two that share a source are not. */
  private static boolean covers(List<String> all, List<String> some) {
    return some.stream().allMatch(one -> all.stream().anyMatch(other -> overlap(one, other)));
  }

  /** A directory and a file in it are one source. */
  private static boolean overlap(String one, String other) {
    return (one + "/").startsWith(other + "/") || (other + "/").startsWith(one + "/");
  }

  @Override
  public boolean lacksInventory(String name) {
    // A name with a comma may be a list of hosts, and each person has other absolute paths.
    return !name.equals(inventory) && name.matches("[^/,][^,]*") && !mayBe(name, File::exists);
  }

  @Override
  public List<Play> plays() {
    return plays;
  }

  /** Returns the commit for the heading of a report; empty if git does not know it. */
  public String commitForPeople() {
    return history
        .head()
        .map(commit -> !history.isClean() && has(commit) ? commit + " with local changes" : commit)
        .orElse("");
  }
}
