package dev.plumb.history;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.playbook.Playbook;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.value.Bytes;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/** The directory of a run's first playbook. git runs only once a commit is needed. */
public final class GitCheckout implements ProjectCheckout {

  private static final String COMMIT = "[0-9a-f]{40,64}";

  private final List<Path> files;
  private final Path directory;
  private final Path root;
  private volatile List<String> identities = List.of();
  private final Map<String, String> variables;
  private final Map<List<String>, Optional<String>> answers = new ConcurrentHashMap<>();

  public GitCheckout(List<Playbook> playbooks, ProcessEnvironment environment) {
    Path working = environment.workingDirectory().toAbsolutePath().normalize();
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

  @Override
  public boolean lacks(String commit) {
    return commit.matches(COMMIT)
        && head().filter(head -> !head.equals(commit)).isPresent()
        && git("merge-base", "--is-ancestor", commit, "HEAD").isEmpty();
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

  /** Clones share their origin. Without one, a project is a directory on this machine. */
  @Override
  public List<String> identities() {
    if (identities.isEmpty()) {
      String machine = ProcessEnvironment.description().replaceAll("^[^@]*@|,.*", "");
      identities =
          Stream.concat(origin().stream(), Stream.of(root.toString()))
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
    return head()
        .map(
            commit ->
                git("diff", "--quiet", "HEAD").isPresent()
                    ? commit
                    : commit + "+" + identities().getLast())
        .orElse("");
  }

  @Override
  public boolean lacksRevision(String revision) {
    String[] parts = revision.split("\\+", 2);
    return lacks(parts[0]) || (parts.length > 1 && !parts[1].equals(identities().getLast()));
  }
}
