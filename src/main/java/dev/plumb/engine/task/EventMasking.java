package dev.plumb.engine.task;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.LogHeading;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.PrintedCommands;
import dev.plumb.engine.event.ValidationResult;
import dev.plumb.engine.prepare.HiddenArguments;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Masks the secrets in what {@link EventPublisher} publishes. */
final class EventMasking {

  /** The heading of a log in an error, or a failed command that may print one. */
  private static final Pattern LOG =
      Pattern.compile(
          Stream.of(LogHeading.values())
                  .map(heading -> Pattern.quote(heading.text()))
                  .collect(Collectors.joining("|"))
              + "|\\b(?:systemctl|journalctl|(?:docker|podman|compose) logs)\\b");

  private static final Pattern INDENTED = Pattern.compile("(?s)\\n .*?(?=\\n\\S|\\z)");

  private final Redaction redaction;
  private final HiddenArguments hiddenArguments;

  EventMasking(Redaction redaction, HiddenArguments hiddenArguments) {
    this.redaction = redaction;
    this.hiddenArguments = hiddenArguments;
  }

  String withoutSecrets(String text) {
    return Redaction.withoutControls(redaction.filter(text));
  }

  String byWord(String text) {
    return redaction.applyByWord(redaction.filter(text));
  }

  String log(String log) {
    return hiddenArguments.mask(byWord(log));
  }

  String detail(String detail) {
    String filtered = PrintedCommands.onlyExact(redaction.filter(detail), redaction::apply);
    Matcher log = LOG.matcher(filtered);
    int start = log.find() ? filtered.indexOf('\n', log.end()) : -1;
    if (start < 0) {
      return filtered;
    }
    // The lines of a program are indented; plumb's advice must stay readable.
    return filtered.substring(0, start)
        + INDENTED
            .matcher(filtered.substring(start))
            .replaceAll(lines -> Matcher.quoteReplacement(log(lines.group())));
  }

  /** Masks names and warnings; results are masked where they are created. */
  Event event(Event event) {
    return switch (event) {
      case Event.PlayStarted(String play, Place at, List<HostName> hosts) -> {
        hosts.forEach(host -> redaction.registerName(host.value()));
        yield new Event.PlayStarted(name(play), at, hosts);
      }
      case Event.TaskStarted(String task, String module, Place at) ->
          new Event.TaskStarted(name(task), module, at);
      case Event.Warned(Diagnostic warning) ->
          new Event.Warned(
              new Diagnostic(
                  warning.severity(),
                  warning.summary(),
                  warning.place(),
                  redaction.apply(warning.context()),
                  PrintedCommands.onlyExact(redaction.filter(warning.detail()), redaction::apply)));
      case Event.LeftoversFound(var all, boolean isBrief, var suggestion, var removal) ->
          new Event.LeftoversFound(
              all.stream().map(each -> each.map(this::withoutSecrets)).toList(),
              isBrief,
              suggestion.map(
                  text -> text.lines().map(this::withoutSecrets).collect(Collectors.joining("\n"))),
              removal.map(
                  command -> PrintedCommands.ifExact(command, this::withoutSecrets).orElse("")));
      case Event.Validated(var all) ->
          new Event.Validated(
              all.stream()
                  .map(each ->
                      new ValidationResult(
                          each.host(),
                          withoutSecrets(each.validator()),
                          each.result(),
                          each.reason()))
                  .toList());
      case Event.RunStarted _, Event.HostBusy _, Event.TaskEnded _, Event.RunEnded _ -> event;
    };
  }

  String name(String text) {
    redaction.registerName(text, "");
    return redaction.apply(text);
  }
}
