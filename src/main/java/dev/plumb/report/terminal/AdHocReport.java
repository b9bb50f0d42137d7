package dev.plumb.report.terminal;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.json.JsonWriter;
import dev.plumb.report.AlreadyShown;
import dev.plumb.report.DiagnosticPrinter;
import dev.plumb.report.OutputFile;
import dev.plumb.report.TextStyle;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Prints the result of a task without a playbook for each host, in Ansible's format. */
public final class AdHocReport implements EventSink {

  /**
   * The format of the results.
   *
   * @param oneLine whether each host has only one line
   * @param directory where the result of each host is written as JSON
   */
  public record Format(boolean oneLine, Optional<Path> directory) {}

  private final Screen screen;
  private final TextStyle style;
  private final Format format;
  private final DiagnosticPrinter printer;
  private final Set<Event.HostBusy> lockWaits = new HashSet<>();
  private boolean check;

  public AdHocReport(Screen screen, TextStyle style, Format format) {
    this.screen = screen;
    this.style = style;
    this.format = format;
    this.printer = new DiagnosticPrinter(style);
  }

  @Override
  public void accept(Event event) {
    screen.onEvent(event);
    switch (event) {
      case Event.RunStarted started -> check = started.isCheck();
      case Event.TaskEnded(TaskResult result, boolean isItem) -> {
        if (!isItem) {
          screen.print(format.oneLine() ? List.of(oneLine(result)) : lines(result));
          format.directory().ifPresent(directory -> write(result, directory));
        }
      }
      case Event.LeftoversFound _, Event.Validated _ -> {}
      case Event.Warned warned -> screen.print(printer.lines(warned.warning()));
      case Event.RunEnded ended -> {
        if (ended.interrupted()) {
          screen.print(List.of("Interrupted after " + TextStyle.seconds(ended.duration()) + " s."));
        }
      }
      case Event.HostBusy busy -> {
        // With one line for each host, programs read the output.
        if (busy.waitsForLock() && !format.oneLine() && lockWaits.add(busy)) {
          screen.print(List.of(busy.host() + " | " + busy.doing()));
        }
      }
      case Event.PlayStarted _, Event.TaskStarted _ -> {}
    }
  }

  private List<String> lines(TaskResult result) {
    Map<String, Value> values = result.result();
    List<String> lines = new ArrayList<>();
    if (values.containsKey("rc")) {
      lines.add(headline(result) + " | rc=" + values.get("rc") + " >>");
      lines.addAll(text(values, "stdout").lines().toList());
      lines.addAll(text(values, "stderr").lines().toList());
    } else if (result.problem().isPresent() || !result.differences().isEmpty()) {
      lines.add(headline(result));
      ResultText.changes(result, style, true, ChangeDetail.FULL, new AlreadyShown())
          .forEach(line -> lines.add("    " + line));
      result.problem().ifPresent(problem -> lines.addAll(printer.lines(problem)));
    } else if (!result.printsMessage() && !values.isEmpty()) {
      String json = JsonWriter.readable(Value.map(values));
      lines.addAll((headline(result) + " => " + json).lines().toList());
    } else {
      lines.add(headline(result));
      result.message().ifPresent(text -> text.lines().forEach(line -> lines.add("    " + line)));
    }
    return lines;
  }

  private String oneLine(TaskResult result) {
    Map<String, Value> values = result.result();
    String rest;
    if (values.containsKey("rc")) {
      String stderr = text(values, "stderr");
      rest =
          "rc=%s | (stdout) %s%s"
              .formatted(
                  values.get("rc"),
                  text(values, "stdout"),
                  stderr.isEmpty() ? "" : " (stderr) " + stderr);
    } else {
      rest = JsonWriter.readable(Value.map(fields(result))).replaceAll("\\s*\n\\s*", " ");
    }
    return headline(result) + " | " + rest.strip().replace("\n", "\\n");
  }

  private String headline(TaskResult result) {
    return style.status(result.status(), result.host() + " | " + ResultText.word(result, check));
  }

  private static String text(Map<String, Value> values, String name) {
    return values.getOrDefault(name, Value.text("")).toString();
  }

  private static Map<String, Value> fields(TaskResult result) {
    Map<String, Value> fields = new LinkedHashMap<>();
    fields.put("status", Value.text(result.status().toString()));
    fields.putAll(result.result());
    result
        .problem()
        .map(AdHocReport::text)
        .or(result::message)
        .ifPresent(text -> fields.put("msg", Value.text(text)));
    return fields;
  }

  private static String text(Diagnostic problem) {
    return problem.summary() + ": " + problem.detail();
  }

  private static void write(TaskResult result, Path directory) {
    HostName host = result.host();
    try {
      Files.createDirectories(directory);
      byte[] json = JsonWriter.pretty(Value.map(fields(result))).getBytes(StandardCharsets.UTF_8);
      OutputFile.write(directory.resolve(host.value()), true, out -> out.write(json));
    } catch (IOException e) {
      throw new UncheckedIOException("The result of " + host + " cannot be written", e);
    }
  }
}
