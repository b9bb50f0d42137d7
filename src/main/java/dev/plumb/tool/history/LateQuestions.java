package dev.plumb.tool.history;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.RunOptions;
import dev.plumb.engine.hook.QuestionMemory;
import dev.plumb.module.PlumbModule;
import dev.plumb.process.PrivateFiles;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.ProjectDirectory;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The late questions of the last run of the same playbooks. They are run on hosts, so they are kept
 * in the user's cache, not in the project, where a commit could add some. A file that is missing,
 * unsafe or unreadable only costs round trips.
 */
public final class LateQuestions implements QuestionMemory {

  /** A larger request would not be sent together with the login. */
  private static final int MAX_PER_HOST = 1000;

  private static final Duration KEPT = Duration.ofDays(30);

  private static final Pattern URL = Pattern.compile("(?i)(?:https?|ftps?|hkps?)://");

  private final Path file;
  private final Predicate<PlumbModule<?, ?>> inert;
  private final ProcessEnvironment environment;
  private final Map<HostName, List<Question>> last;
  private final Map<HostName, Set<Question>> next = new HashMap<>();

  /** Hosts mostly have the same questions. Empty for one that must not be stored. */
  private final Map<Question, Optional<Question>> shared = new HashMap<>();

  /** Whether a word has a URL. Hundreds of questions can have the same long script. */
  private final Map<String, Boolean> urls = new HashMap<>();

  private LateQuestions(
      Path file, Predicate<PlumbModule<?, ?>> inert, ProcessEnvironment environment) {
    this.file = file;
    this.inert = inert;
    this.environment = environment;
    this.last = read();
  }

  /**
   * Opens the questions of a run, unless the user has no cache directory.
   *
   * @param inert whether the probe of a module is harmless even if no task asks for it
   */
  public static Optional<LateQuestions> open(
      List<Playbook> playbooks,
      RunOptions options,
      Predicate<PlumbModule<?, ?>> inert,
      ProcessEnvironment environment) {
    Map<String, String> variables = environment.variables();
    String cache = variables.getOrDefault("XDG_CACHE_HOME", "");
    if (cache.isEmpty() && variables.containsKey("HOME")) {
      cache = variables.get("HOME") + "/.cache";
    }
    if (!cache.startsWith("/")) {
      return Optional.empty();
    }
    StringBuilder run =
        new StringBuilder(environment.workingDirectory().toAbsolutePath().toString());
    playbooks.forEach(playbook -> run.append('\0').append(playbook.file()));
    run.append('\0')
        .append(new TreeSet<>(options.tags().wanted()))
        .append(new TreeSet<>(options.tags().unwanted()));
    Path file = Path.of(cache, "plumb", "questions", Bytes.utf8(run.toString()).sha256().hex());
    return Optional.of(new LateQuestions(file, inert, environment));
  }

  private Map<HostName, List<Question>> read() {
    if (!Files.isRegularFile(file) || PrivateFiles.doubt(file, environment).isPresent()) {
      return Map.of();
    }
    try {
      return QuestionFile.decode(Files.readAllBytes(file));
    } catch (IOException _) {
      return Map.of();
    }
  }

  @Override
  public synchronized List<Question> recall(HostName host) {
    next.putIfAbsent(host, new LinkedHashSet<>());
    return last.getOrDefault(host, List.of());
  }

  @Override
  public boolean accepts(PlumbModule<?, ?> module) {
    return inert.test(module);
  }

  @Override
  public synchronized void remember(HostName host, List<Question> questions) {
    Set<Question> known = next.computeIfAbsent(host, _ -> new LinkedHashSet<>());
    for (Question question : questions) {
      if (known.size() < MAX_PER_HOST) {
        shared
            .computeIfAbsent(question, _ -> Optional.of(question).filter(this::isLocal))
            .ifPresent(known::add);
      }
    }
  }

  /** Input may be secret, and an address may be contacted. */
  private boolean isLocal(Question question) {
    return question.command().input().size() == 0
        && question.command().words().stream()
            .noneMatch(word -> urls.computeIfAbsent(word, _ -> URL.matcher(word).find()));
  }

  /** Stores the questions of this run. Hosts that it did not have keep theirs. */
  public synchronized void save() {
    // Only now are all secrets of the run known.
    Set<Question> secret = new HashSet<>(shared.keySet());
    Map<String, Boolean> searched = new HashMap<>();
    secret.removeIf(question ->
        Stream.concat(
                question.command().words().stream(),
                Stream.of(question.command().environment().toString()))
            .noneMatch(word -> searched.computeIfAbsent(word, environment.redaction()::hasSecret)));
    Map<HostName, List<Question>> all = new TreeMap<>(last);
    next.forEach((host, questions) ->
        all.put(host, questions.stream().filter(question -> !secret.contains(question)).toList()));
    all.values().removeIf(List::isEmpty);
    if (all.equals(last)) {
      return;
    }
    try {
      Files.createDirectories(file.getParent(), ProjectDirectory.PRIVATE);
      removeOldFiles();
      PrivateFiles.write(file, QuestionFile.encode(all));
    } catch (IOException | BadInputException _) {
      // The next run needs as many round trips as this one.
    }
  }

  private void removeOldFiles() throws IOException {
    long oldest = System.currentTimeMillis() - KEPT.toMillis();
    try (Stream<Path> files = Files.list(file.getParent())) {
      files.map(Path::toFile).filter(each -> each.lastModified() < oldest).forEach(File::delete);
    }
  }
}
