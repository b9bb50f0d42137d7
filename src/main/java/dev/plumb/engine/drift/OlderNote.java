package dev.plumb.engine.drift;

import dev.plumb.change.Change;
import dev.plumb.engine.event.Origin;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.internal.ChangeWords;
import dev.plumb.project.playbook.Role;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A note in format 1: what a task declared when it last succeeded on a host, as digests.
 *
 * @param declared by argument
 * @param made the values of the properties that it changed
 */
record OlderNote(SortedMap<String, String> declared, SortedMap<String, String> made) {

  /** The arguments that name what a task manages: with another one it is another task. */
  private static final List<String> IDENTITY =
      List.of("dest", "path", "name", "creates", "removes");

  private static final int DIGITS = 12;

  /** What stands for any version of a package, which is only known afterwards. */
  private static final List<String> ANY_VALUE = List.of(digest("installed"), digest("present"));

  private static final String UNSET_TEXT = Canonical.text(Optional.empty());
  private static final String UNSET = digest(UNSET_TEXT);
  private static final Pattern WORD = Pattern.compile("\\w+");

  /**
   * @param parts the {@link Canonical#parts} of the task's spec
   */
  static OlderNote of(Map<String, String> parts, List<Change> changes) {
    SortedMap<String, String> declared = new TreeMap<>();
    // A task leaves most arguments out.
    parts.forEach(
        (name, text) -> declared.put(name, text.equals(UNSET_TEXT) ? UNSET : digest(text)));
    SortedMap<String, String> made = new TreeMap<>();
    changes.forEach(change -> made.put(word(change.property()), digest(change.after())));
    return new OlderNote(declared, made);
  }

  /** Identifies a task, wherever it is in the playbook. */
  static String key(ModuleCall<?, ?> call, Map<String, String> parts) {
    return digest(
        call.instance().task().location().role().map(Role::name).orElse("")
            + "\n"
            + call.instance().task().name()
            + "\n"
            + call.module().name()
            + IDENTITY.stream()
                .map(name -> "\n" + parts.getOrDefault(name, ""))
                .collect(Collectors.joining())
            // Such as one of several lines of a file, or the key of one of several users.
            + call.item().map(item -> "\n" + item).orElse(""));
  }

  /** Returns a text that is equal for tasks that may manage the same thing. */
  String target() {
    return IDENTITY.stream()
        .map(name -> declared.getOrDefault(name, UNSET))
        .filter(value -> !value.equals(UNSET))
        .findFirst()
        .orElse(declared.keySet().toString());
  }

  /** Returns who moved a property: the host, the playbook or both. */
  Origin origin(Change change, OlderNote now) {
    String property = word(change.property());
    String last = made.get(property);
    // The value of a command is always "run", whatever its arguments are.
    if (last != null && !isEdit(change) && !change.after().equals("run")) {
      boolean playbookMoved = !last.equals(digest(change.after()));
      boolean hostMoved =
          !last.equals(digest(change.before()))
              && (!ANY_VALUE.contains(last) || change.before().equals(ChangeWords.ABSENT));
      return playbookMoved ? hostMoved ? Origin.BOTH : Origin.PENDING : Origin.DRIFT;
    }
    return declaresSame(property, now) ? Origin.DRIFT : Origin.PENDING;
  }

  /** The rest of an edited file is not the playbook's, so its text does not show who changed it. */
  private static boolean isEdit(Change change) {
    return change.steps().stream()
        .anyMatch(step -> step instanceof Step.Write write && write.replaces().isPresent());
  }

  /** Compares the arguments that set a property, or all if it is not known which of them do. */
  private boolean declaresSame(String property, OlderNote other) {
    List<String> arguments =
        property.equals("content") ? List.of("content", "src") : List.of(property);
    boolean known =
        declared.containsKey(property)
            && arguments.stream()
                .anyMatch(name -> !declared.getOrDefault(name, UNSET).equals(UNSET));
    return known
        ? arguments.stream()
            .allMatch(name -> Objects.equals(declared.get(name), other.declared().get(name)))
        : declared.equals(other.declared());
  }

  /**
   * Adds what a later run declared and made. If it declared another value and made none, the host
   * had that value already.
   */
  OlderNote followedBy(OlderNote later) {
    SortedMap<String, String> all = new TreeMap<>(made);
    all.keySet().removeIf(property -> !declaresSame(property, later));
    all.putAll(later.made());
    return new OlderNote(later.declared(), all);
  }

  /** Returns the task as a line. */
  String line(String key) {
    return key + " " + words(declared) + " " + words(made) + "\n";
  }

  private static String words(Map<String, String> digests) {
    return digests.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(",", ":", ""));
  }

  /**
   * Reads lines; later ones of the same task add to earlier ones. An incomplete line is left out.
   */
  static Map<String, OlderNote> read(String lines) {
    Map<String, OlderNote> tasks = new TreeMap<>();
    lines
        .lines()
        .forEach(line -> {
          String[] words = line.split(" ", -1);
          if (words.length == 3 && isWhole(words[2])) {
            OlderNote task = new OlderNote(digests(words[1]), digests(words[2]));
            tasks.merge(words[0], task, OlderNote::followedBy);
          }
        });
    return tasks;
  }

  private static boolean isWhole(String words) {
    return words.equals(":") || words.length() - words.lastIndexOf('=') - 1 == DIGITS;
  }

  private static SortedMap<String, String> digests(String words) {
    SortedMap<String, String> digests = new TreeMap<>();
    for (String word : words.substring(Math.min(1, words.length())).split(",")) {
      int equals = word.indexOf('=');
      if (equals > 0) {
        digests.put(word.substring(0, equals), word.substring(equals + 1));
      }
    }
    return digests;
  }

  /** The name of a property may contain a path, and any character. */
  private static String word(String property) {
    return WORD.matcher(property).matches() ? property : digest(property);
  }

  private static String digest(String text) {
    return Bytes.utf8(text).sha256().hex().substring(0, DIGITS);
  }
}
