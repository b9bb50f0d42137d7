package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.Place;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.internal.BuiltIn;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.Content;
import dev.plumb.value.FileSource;
import dev.plumb.value.RecordComponents;
import dev.plumb.value.Redaction;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The arguments that programs must not bring back into a report. A service can quote the file of a
 * task with {@code no_log}, also if that task is in sync or has not run yet. Thread-safe.
 */
public final class HiddenArguments {

  /** A value with its punctuation, and its parts: a parser quotes either. */
  private static final Pattern VALUE = Pattern.compile("[^\\s'\"=:,;()]{4,}");

  private static final Pattern PART = Pattern.compile("[\\p{L}\\p{N}]{4,}");

  private final Redaction redaction;
  private final Set<String> words = ConcurrentHashMap.newKeySet();
  private final Set<Content.LocalFile> files = ConcurrentHashMap.newKeySet();

  HiddenArguments(Redaction redaction) {
    this.redaction = redaction;
  }

  void add(ModuleCall<?, ?> call) {
    // plumb's own modules give such arguments the type Secret.
    if (!BuiltIn.hasSpec(call.spec().getClass())) {
      leaves("", call.spec())
          .filter(leaf -> leaf.value() instanceof String)
          .forEach(leaf -> redaction.registerCredential(leaf.name(), leaf.value().toString()));
    }
    if (call.noLog() && !call.hasReadOnlyModule()) {
      leaves("", call.spec()).map(Leaf::value).map(this::text).forEach(this::addWords);
    }
  }

  /** Returns whether a call with {@code no_log} may write what its arguments do not show. */
  public static boolean hasUnknownContent(ModuleCall<?, ?> call) {
    return call.noLog()
        && !call.hasReadOnlyModule()
        && !call.instance().task().neverChanges()
        && (call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)
            || leaves("", call.spec()).anyMatch(Leaf::isUnread));
  }

  /** Masks the words of all calls with {@code no_log} in a log. */
  public String mask(String log) {
    return words.isEmpty() ? log : mask(mask(log, VALUE), PART);
  }

  private String mask(String log, Pattern unit) {
    return unit.matcher(log)
        .replaceAll(found ->
            words.contains(found.group()) ? Secret.MASK : Matcher.quoteReplacement(found.group()));
  }

  private void addWords(String text) {
    // The words of comments would garble each message.
    text.lines()
        .filter(line -> !line.stripLeading().startsWith("# "))
        .flatMap(line -> Stream.of(VALUE, PART).flatMap(unit -> unit.matcher(line).results()))
        .forEach(found -> words.add(found.group()));
  }

  private String text(Object value) {
    return switch (value) {
      case String text -> text;
      case Bytes bytes when bytes.size() <= Redaction.MAX_FILE -> bytes.utf8();
      case Content.LocalFile file when file.size() <= Redaction.MAX_FILE && files.add(file) ->
          read(file);
      default -> "";
    };
  }

  private static String read(Content.LocalFile file) {
    try {
      return Bytes.of(Files.readAllBytes(Path.of(file.path()))).utf8();
    } catch (IOException _) {
      // Its digest was just computed. The task reports a file that has gone since.
      return "";
    }
  }

  private record Leaf(String name, Object value) {
    boolean isUnread() {
      return switch (value) {
        case Bytes bytes -> bytes.size() > Redaction.MAX_FILE;
        case Content.LocalFile file -> file.size() > Redaction.MAX_FILE;
        case FileSource _ -> true;
        default -> name.equals("url") || name.equals("repo");
      };
    }
  }

  private static Stream<Leaf> leaves(String name, Object value) {
    return switch (value) {
      case Place _, RemotePath _ -> Stream.empty();
      case Value.Text text -> leaves(name, text.text());
      case Value.Entries entries -> leaves(name, entries.map());
      case FileSource.Upload upload -> leaves(name, upload.content());
      case FileSource _, Content.LocalFile _ -> Stream.of(new Leaf(name, value));
      case Optional<?> optional -> optional.stream().flatMap(each -> leaves(name, each));
      case Collection<?> items -> items.stream().flatMap(each -> leaves(name, each));
      case Map<?, ?> map ->
          map.entrySet().stream()
              .flatMap(each -> leaves(each.getKey().toString(), each.getValue()));
      case Record structure -> {
        var parts = RecordComponents.of(structure.getClass());
        // A type around a single value has the name of its argument.
        boolean isWrapper = parts.size() == 1 && !name.isEmpty();
        yield parts.stream()
            .flatMap(part ->
                leaves(isWrapper ? name : part.getName(), Canonical.component(structure, part)));
      }
      case null -> Stream.empty();
      default -> Stream.of(new Leaf(name, value));
    };
  }
}
