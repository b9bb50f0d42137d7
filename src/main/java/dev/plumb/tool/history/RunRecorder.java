package dev.plumb.tool.history;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.Status;
import dev.plumb.json.JsonWriter;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.ProjectDirectory;
import dev.plumb.report.JsonLinesReport;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.ReadOnlyFileSystemException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToIntFunction;

/**
 * Records a run while it proceeds, for its owner only. Results that are ok or skipped are only
 * counted, so that a run without changes costs a few lines.
 */
public final class RunRecorder implements EventSink {

  private final List<String> command;
  private final int kept;
  private final GitCheckout checkout;
  private final ToIntFunction<Event.RunEnded> exitStatus;
  private final ProcessEnvironment environment;
  private Optional<JsonLinesReport> report = Optional.empty();

  /**
   * @param command the words that lead to the same run
   * @param kept the number of runs to keep, this one included
   */
  public RunRecorder(
      List<String> command,
      int kept,
      GitCheckout checkout,
      ToIntFunction<Event.RunEnded> exitStatus,
      ProcessEnvironment environment) {
    this.command = command;
    this.kept = kept;
    this.checkout = checkout;
    this.exitStatus = exitStatus;
    this.environment = environment;
  }

  @Override
  public void accept(Event event) {
    if (event instanceof Event.RunStarted started) {
      report = open(started);
    }
    if (isRecorded(event)) {
      report.ifPresent(file -> file.accept(event));
    }
    if (event instanceof Event.RunEnded && report.isPresent()) {
      new RunHistory(environment).prune(kept);
    }
  }

  private static boolean isRecorded(Event event) {
    return switch (event) {
      case Event.TaskEnded ended ->
          ended.result().status() != Status.OK && ended.result().status() != Status.SKIPPED;
      case Event.TaskStarted _, Event.HostBusy _ -> false;
      case Event.RunStarted _,
          Event.PlayStarted _,
          Event.Warned _,
          Event.LeftoversFound _,
          Event.Validated _,
          Event.RunEnded _ ->
          true;
    };
  }

  /** An undo takes its options from these words, but never the arguments of an ad hoc task. */
  private List<String> maskedCommand() {
    Redaction redaction = environment.redaction();
    List<String> words = new ArrayList<>();
    for (String word : command) {
      boolean isArguments = !words.isEmpty() && words.getLast().equals("--args");
      words.add(isArguments ? redaction.filter(word) : redaction.withoutCredentials().apply(word));
    }
    return words;
  }

  private Optional<JsonLinesReport> open(Event.RunStarted run) {
    try {
      Path file = create(ProjectDirectory.create(RunHistory.FOLDER, environment), run.id());
      OutputStream out = Files.newOutputStream(file);
      String first =
          JsonWriter.write(
              Value.map(
                  Map.of(
                      RunHistory.FORMAT_FIELD,
                      Value.number(RunHistory.FORMAT),
                      "words",
                      Value.texts(maskedCommand()),
                      "user",
                      Value.text(ProcessEnvironment.description().split(",", 2)[0]),
                      "commit",
                      // A check changes nothing, and git would slow it down.
                      Value.text(
                          run.isCheck() ? "" : checkout.revision().replaceFirst("\\+.*", "+")),
                      "process",
                      Value.number(ProcessHandle.current().pid()))));
      out.write((first + "\n").getBytes(StandardCharsets.UTF_8));
      return Optional.of(
          new JsonLinesReport(
              out,
              file.toString(),
              environment.redaction(),
              ProcessEnvironment.version(),
              exitStatus,
              InstantSource.system()));
    } catch (AccessDeniedException | ReadOnlyFileSystemException _) {
      // A directory that is not the user's holds no project.
      return Optional.empty();
    } catch (IOException e) {
      throw new UncheckedIOException(
          "The run cannot be recorded in " + ProjectDirectory.NAME.resolve(RunHistory.FOLDER), e);
    }
  }

  /** Runs that begin in the same millisecond get different directories. */
  private static Path create(Path folder, String id) throws IOException {
    for (int i = 2; ; i++) {
      Path own = folder.resolve(i == 2 ? id : id + "-" + (i - 1));
      try {
        Files.createDirectory(own, ProjectDirectory.PRIVATE);
        return Files.createFile(own.resolve(RunHistory.EVENTS));
      } catch (FileAlreadyExistsException _) {
        // Another run has it.
      }
    }
  }
}
