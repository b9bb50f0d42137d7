package dev.plumb.engine.event;

import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The reasons that have two wordings: that of released JSON and stored runs, and a plainer one for
 * the terminal. Only the first arrives from a stored run or a fleet's worker, so a reason also
 * finds itself in a text.
 */
public enum ReasonWording {
  ONLY_BY_NAME(Topic.PRUNE, "it goes only by name", "a prune removes it only on request"),
  ONLY_TOGETHER(
      Topic.PRUNE, "it goes only together with %s", "it can be removed only together with %s"),
  HELD(Topic.PRUNE, "it is held by %s", "it was declared by %s"),
  LACKS_TASK(
      Topic.VALIDATION,
      "the view lacks the changes of the task \"%s\"",
      "the task \"%s\" has to run first"),
  LACKS_THING(
      Topic.VALIDATION,
      "the view lacks what the task \"%s\" does to %s",
      "it needs %2$s, which the task \"%1$s\" has yet to install or change"),
  LACKS_FILE_SYSTEM(
      Topic.VALIDATION,
      "the view lacks the file system at %s",
      "a check cannot show it the files in %s"),
  ISOLATED(
      Topic.VALIDATION,
      "it may need a daemon, an address or more space than the view has",
      "it may need a daemon, an address or more space than a check gives it"),
  NO_VALIDATOR(
      Topic.VALIDATION,
      "no validator reads it, and %s restarts or reloads with it",
      "no validator reads it, and %s restarts or reloads with it. If a program can test the file, name it in the task's argument \"validate\".");

  /** What a reason explains. */
  public enum Topic {
    /** Why a prune keeps something. */
    PRUNE,
    /** Why a validator has no verdict. */
    VALIDATION
  }

  private static final String DETAIL = "%s";

  private final Topic topic;
  private final String stored;
  private final String plain;

  ReasonWording(Topic topic, String stored, String plain) {
    this.topic = topic;
    this.stored = stored;
    this.plain = plain;
  }

  /** Returns the stored wording, with a placeholder for each detail. */
  public String format() {
    return stored;
  }

  /** Returns the stored wording. */
  public String of(Object... details) {
    return stored.formatted(details);
  }

  /** Returns a text with the plain wording of its reasons. */
  public static String plain(Topic topic, String text) {
    String result = text;
    for (ReasonWording reason : values()) {
      if (reason.topic == topic) {
        result = reason.pattern().matcher(result).replaceFirst(reason::replacement);
      }
    }
    return result;
  }

  private Pattern pattern() {
    String words =
        Stream.of(stored.split(DETAIL)).map(Pattern::quote).collect(Collectors.joining("(.*)"));
    // A colon at the end of the line leads to a validator's output.
    return Pattern.compile(
        stored.endsWith(DETAIL) ? words + "(.*?)(?=:?$)" : words, Pattern.MULTILINE);
  }

  private String replacement(MatchResult found) {
    return Matcher.quoteReplacement(
        plain.formatted(
            IntStream.rangeClosed(1, found.groupCount()).mapToObj(found::group).toArray()));
  }
}
