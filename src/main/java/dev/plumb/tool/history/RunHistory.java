package dev.plumb.tool.history;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.Event;
import dev.plumb.json.JsonReader;
import dev.plumb.json.JsonWriter;
import dev.plumb.process.ExitStatus;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.ProjectDirectory;
import dev.plumb.report.RecordedEvents;
import dev.plumb.shell.ShellQuote;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The recorded runs of a project. */
public final class RunHistory {

  /** Stands for the id of the latest run. */
  public static final String LAST = "last";

  static final String FOLDER = "runs";
  static final String EVENTS = "events.jsonl";

  /** In the first line of a run. A run without it has the format 1. */
  static final String FORMAT_FIELD = "plumb_run";

  static final int FORMAT = 1;

  private static final Pattern ID = Pattern.compile("[0-9-]+");

  private final Path folder;

  public RunHistory(ProcessEnvironment environment) {
    this.folder = environment.workingDirectory().resolve(ProjectDirectory.NAME).resolve(FOLDER);
  }

  /** Returns the ids of all runs, the latest first: they begin with the time. */
  public List<String> ids() {
    String[] names = folder.toFile().list();
    return names == null
        ? List.of()
        : Arrays.stream(names)
            .filter(name -> ID.matcher(name).matches())
            .sorted(Comparator.reverseOrder())
            .toList();
  }

  /**
   * Reads a run.
   *
   * @throws BadInputException if it does not exist
   */
  public RecordedRun read(String id) {
    return find(id.equals(LAST) ? ids().stream().findFirst().orElse(id) : id)
        .orElseThrow(() ->
            new BadInputException(
                "Unknown run",
                "There is no recorded run \"%s\". To list the runs:\n    plumb runs"
                    .formatted(id)));
  }

  /**
   * Returns the options that continue a run of {@code apply}.
   *
   * @param withoutRepeated removes the options that the new command line gives again
   * @throws BadInputException if the run is complete, or had a secret that must be given again
   */
  public List<String> wordsToResume(String id, UnaryOperator<List<String>> withoutRepeated) {
    RecordedRun run = read(id);
    if (run.command().isEmpty()) {
      throw new BadInputException(
          "Nothing to resume", "The run %s ended before its command was recorded.".formatted(id));
    }
    if (!run.command().getFirst().equals("apply")) {
      throw new BadInputException(
          "Not a run of apply",
          "Only \"plumb apply\" resumes a run. Repeat this one:\n    plumb "
              + ShellQuote.arguments(run.command()));
    }
    if (run.isCheck()
        || run.end().filter(end -> ExitStatus.of(end, Mode.APPLY) == ExitStatus.DONE).isPresent()) {
      throw new BadInputException(
          "Nothing to resume", "The run %s was a check, or is complete.".formatted(id));
    }
    List<String> words = withoutRepeated.apply(run.command().subList(1, run.command().size()));
    for (int i = 1; i < words.size(); i++) {
      if (words.get(i).contains(Secret.MASK) && !words.get(i - 1).equals("--extra-vars")) {
        throw new BadInputException(
            "Option missing",
            "The option %s of the run had a secret, which is not recorded. Give it again."
                .formatted(words.get(i - 1)));
      }
    }
    return words;
  }

  /**
   * Checks the variables of a resumed run.
   *
   * @throws BadInputException unless all that had a secret were given again
   */
  public static void requireSecrets(Map<String, Value> extraVars) {
    List<String> missing =
        extraVars.entrySet().stream()
            .filter(each -> JsonWriter.write(each.getValue()).contains(Secret.MASK))
            .map(Map.Entry::getKey)
            .toList();
    if (!missing.isEmpty()) {
      throw new BadInputException(
          "Variable missing",
          "These variables of the run had a secret, which is not recorded. Give them again with -e:\n    "
              + String.join(", ", missing));
    }
  }

  /**
   * Reads a run, unless it was deleted meanwhile.
   *
   * @throws BadInputException if a newer plumb recorded it in another format
   */
  public Optional<RecordedRun> find(String id) {
    if (!ID.matcher(id).matches() || !Files.isRegularFile(events(id))) {
      return Optional.empty();
    }
    List<String> lines;
    try {
      // Not strictly UTF-8: the last line of a killed run may be incomplete.
      lines = new String(Files.readAllBytes(events(id)), StandardCharsets.UTF_8).lines().toList();
    } catch (IOException e) {
      throw new UncheckedIOException("The run " + id + " cannot be read", e);
    }
    Value.Entries first =
        lines.stream().findFirst().flatMap(JsonReader::readObject).orElse(Value.Entries.EMPTY);
    String format = first.get(FORMAT_FIELD).map(Value::toString).orElse("1");
    if (!format.equals(String.valueOf(FORMAT))) {
      throw new BadInputException(
          "Run of another version",
          "The run %s has the format %s, but this plumb reads the format %d. Upgrade plumb."
              .formatted(id, format, FORMAT));
    }
    List<String> command =
        first.get("words").orElse(Value.list(List.of())) instanceof Value.Items words
            ? words.list().stream().map(Value::toString).toList()
            : List.of();
    List<RecordedEvents.Timed> timeline = RecordedEvents.readTimed(lines);
    List<Event> events = RecordedEvents.events(timeline);
    return Optional.of(
        new RecordedRun(
            id,
            command,
            isAlive(first, events),
            RecordedEvents.version(lines),
            first.get("user").map(Value::toString).orElse(""),
            first.get("commit").map(Value::toString).orElse(""),
            timeline));
  }

  /** Returns whether the process of a run exists. A later one may have got its number. */
  private static boolean isAlive(Value.Entries first, List<Event> events) {
    Instant latest =
        events.stream()
            .flatMap(event -> event instanceof Event.RunStarted run ? Stream.of(run) : null)
            .map(run -> run.startedAt().plusSeconds(1))
            .findFirst()
            .orElse(Instant.MAX);
    return first.get("process").stream()
        .filter(pid -> pid instanceof Value.Num)
        .flatMap(pid -> ProcessHandle.of(((Value.Num) pid).exact().longValue()).stream())
        .anyMatch(process ->
            process.isAlive() && process.info().startInstant().filter(latest::isBefore).isEmpty());
  }

  private Path events(String id) {
    return folder.resolve(id).resolve(EVENTS);
  }

  /** Deletes the oldest runs, but nothing that plumb did not write. */
  void prune(int kept) {
    List<String> all = ids();
    for (String id : all.subList(Math.min(kept, all.size()), all.size())) {
      // Another run may delete it as well.
      boolean _ = events(id).toFile().delete() && folder.resolve(id).toFile().delete();
    }
  }
}
