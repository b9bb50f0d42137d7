package dev.plumb.tool.history;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Asks git, each question once and only when it is needed. */
final class GitHistory implements CommitHistory {
  /** Untracked files that are no input of a run: hidden ones, and reports and logs at the top. */
  private static final String NO_INPUT =
      "\\?\\? ((.*/)?\\..*|.*\\.(retry|plan|pyc)|[^/]*(?<!\\.yml|\\.yaml|\\.ini))";

  /** The repository from which a project was first pushed often has no origin/HEAD. */
  private static final List<String> PUBLISHED = List.of("origin/HEAD", "@{upstream}");

  private final Path directory;
  private final boolean isRepository;
  private final Map<String, String> variables;
  private volatile Map<List<String>, Optional<String>> answers = new ConcurrentHashMap<>();
  private volatile List<String> published = PUBLISHED;
  private boolean hasFetched;

  GitHistory(Path directory, boolean isRepository, Map<String, String> variables) {
    this.directory = directory;
    this.isRepository = isRepository;
    this.variables = variables;
  }

  @Override
  public boolean isRepository() {
    return isRepository;
  }

  @Override
  public Optional<String> head() {
    return git("rev-parse", "HEAD").filter(head -> head.matches(COMMIT));
  }

  Optional<String> git(String... arguments) {
    return isRepository ? answers.computeIfAbsent(List.of(arguments), this::run) : Optional.empty();
  }

  /** Lets later answers cover what the remote has now. */
  synchronized void fetchOnce() {
    if (!hasFetched && head().isPresent()) {
      hasFetched = true;
      published = Stream.concat(PUBLISHED.stream(), new GitRemote(this).fetch().stream()).toList();
      answers = new ConcurrentHashMap<>();
    }
  }

  ProcessBuilder command(List<String> arguments) {
    ProcessBuilder git =
        new ProcessBuilder("git", "-C", directory.toString())
            .redirectError(ProcessBuilder.Redirect.DISCARD);
    git.command().addAll(arguments);
    git.environment().putAll(variables);
    // A partial clone would ask its remote for a missing commit.
    git.environment().put("GIT_NO_LAZY_FETCH", "1");
    git.environment().put("GIT_OPTIONAL_LOCKS", "0");
    return git;
  }

  private Optional<String> run(List<String> arguments) {
    try {
      Process process = command(arguments).start();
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

  @Override
  public boolean isClean() {
    return head().isPresent()
        && git("status", "--porcelain", "-z", "--untracked-files=all")
            .filter(status ->
                Stream.of(status.split("\0"))
                    .allMatch(line -> line.isEmpty() || line.matches(NO_INPUT)))
            .isPresent();
  }

  @Override
  public boolean isComplete() {
    return head().isPresent()
        && git("rev-parse", "--is-shallow-repository").equals(Optional.of("false"));
  }

  @Override
  public boolean has(String commit) {
    return commit.matches(COMMIT)
        && head().isPresent()
        && git("cat-file", "-e", commit).isPresent();
  }

  @Override
  public boolean contains(String commit) {
    return commit.matches(COMMIT)
        && head().filter(head -> head.equals(commit) || isAncestor(commit, "HEAD")).isPresent();
  }

  private boolean isAncestor(String earlier, String later) {
    return git("merge-base", "--is-ancestor", earlier, later).isPresent();
  }

  @Override
  public boolean isParent(String commit) {
    return parents().anyMatch(commit::equals);
  }

  private Stream<String> parents() {
    return head()
        .flatMap(head -> git("cat-file", "commit", head))
        .orElse("")
        .lines()
        .takeWhile(line -> !line.isEmpty())
        .filter(line -> line.startsWith("parent "))
        .map(line -> line.substring("parent ".length()));
  }

  @Override
  public boolean isNewer(String commit) {
    return isAncestor("HEAD", commit)
        || (isComplete() && published.stream().anyMatch(tip -> isAncestor(commit, tip)));
  }

  @Override
  public String snapshot() {
    return Stream.of(
            Stream.of(
                "repository " + isRepository, "clean " + isClean(), "complete " + isComplete()),
            head().map("head "::concat).stream(),
            parents().map("parent "::concat),
            listed("ancestor ", "rev-list", "HEAD", "--"),
            listed("other ", "rev-list", "--all", "--reflog", "^HEAD", "--"),
            listed("newer ", "rev-list", "--all", "--reflog", "--ancestry-path", "^HEAD", "--"),
            PUBLISHED.stream()
                .filter(_ -> isComplete())
                .flatMap(tip -> listed("newer ", "rev-list", tip, "^HEAD", "--")))
        .flatMap(lines -> lines)
        .collect(Collectors.joining("\n"));
  }

  private Stream<String> listed(String label, String... arguments) {
    return git(arguments).orElse("").lines().map(label::concat);
  }
}
