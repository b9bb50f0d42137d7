package dev.plumb.engine.predict;

import dev.plumb.change.Change;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * What an apply would have changed in the files of a host before a task of a check: what a probe
 * finds there now is not what the task would find. Any thread may call it.
 */
public final class PendingChanges {

  private static final Set<String> PERMISSIONS = Set.of("mode owner group".split(" "));
  private static final String ABSENT = "absent";

  /** What a pending change does to a path. */
  private enum Kind {
    EXISTENCE("creates, replaces or removes"),
    PERMISSIONS("changes the permissions of"),
    CONTENT("changes the content of"),
    /** For example a line, on which tasks for other lines do not depend. */
    PART_OF_CONTENT("changes a part of"),
    FILES_BELOW("changes files below");

    private final String words;

    Kind(String words) {
      this.words = words;
    }
  }

  private static final Set<Kind> EDITS = EnumSet.of(Kind.CONTENT, Kind.PART_OF_CONTENT);

  private final NavigableMap<String, Set<Kind>> paths = new TreeMap<>();
  private final Set<String> emptyDirectories = new HashSet<>();
  private final Map<String, Content> texts = new HashMap<>();

  /** The targets of links that earlier tasks would create: a change of the link may change them. */
  private final Map<String, String> links = new HashMap<>();

  private final PendingResources resources = new PendingResources();
  private boolean installsPackages;

  /** The hash codes of all changes: a thousand hosts may have many. */
  private final Set<Integer> changes = new HashSet<>();

  /** Returns whether no earlier task would change a file or install a package. */
  public synchronized boolean isEmpty() {
    return paths.isEmpty() && !installsPackages;
  }

  /** Returns the pending change that may make the changes of a task unnecessary, in words. */
  public synchronized Optional<String> findForChanges(ModuleCall<?, ?> call, List<Change> planned) {
    if (planned.stream().allMatch(change -> changes.contains(change.hashCode()))) {
      return Optional.of("an earlier task makes the same change");
    }
    if (has(call, ModuleTrait.INSTALLS_PACKAGES) && resources.declaresAllOf(call)) {
      return Optional.of("earlier tasks change the same packages");
    }
    if (isEmpty()) {
      return Optional.empty();
    }
    PathArguments arguments = new PathArguments(call);
    if (!usesTrees(call, arguments)
        && planned.stream()
            .flatMap(change -> change.file().stream())
            .anyMatch(file -> staysNeeded(call, file.path()))) {
      return Optional.empty();
    }
    // A task that creates a file may create its directory, but an empty directory brings no more.
    boolean createsDirectory = planned.stream().anyMatch(PendingChanges::createsDirectory);
    boolean needsMore =
        !planned.stream()
            .allMatch(
                change -> createsDirectory(change) || PERMISSIONS.contains(change.property()));
    return findFor(call, arguments, createsDirectory, needsMore ? emptyDirectories : Set.of());
  }

  private static boolean createsDirectory(Change change) {
    return change.property().equals("state") && change.after().equals("directory");
  }

  /**
   * Returns whether a new text of a file is reported, with its diff, whatever is pending. That an
   * archive, for example, brings exactly the text of a template is too unlikely.
   */
  private boolean staysNeeded(ModuleCall<?, ?> call, RemotePath file) {
    return has(call, ModuleTrait.EDITS_TEXT)
        ? text(file).isPresent()
        : !has(call, ModuleTrait.USES_WHOLE_FILES) || !paths.containsKey(file.value());
  }

  /** Adds a task of a check that may change what it manages, in a way that only an apply shows. */
  public synchronized void addUnknown(ModuleCall<?, ?> call) {
    if (call.module() instanceof ReadOnlyModule) {
      return;
    }
    PathArguments arguments = new PathArguments(call);
    resources.add(call, arguments);
    Set<Kind> any = EnumSet.allOf(Kind.class);
    if (!usesTrees(call, arguments)) {
      any.remove(Kind.FILES_BELOW);
    }
    Set<String> changed = arguments.changed();
    addAny(changed, any);
    addAny(linkTargets(changed), any);
    links.putAll(arguments.links());
  }

  /** Returns whether a task copies files of its host, to which other paths may lead as well. */
  public static boolean copiesWithinHost(ModuleCall<?, ?> call) {
    return new PathArguments(call).copyTree();
  }

  /** Adds the other paths that a task reads: a later change of them would affect it. */
  public synchronized void addRead(ModuleCall<?, ?> call) {
    Set<String> read = new PathArguments(call).named();
    read.removeAll(paths.keySet());
    addAny(read, EnumSet.allOf(Kind.class));
  }

  private void addAny(Set<String> changed, Set<Kind> any) {
    changed.forEach(path -> any.forEach(kind -> add(path, kind)));
    emptyDirectories.removeAll(changed);
    texts.keySet().removeAll(changed);
  }

  /** Returns what links that earlier tasks would create lead to, also through other such links. */
  private Set<String> linkTargets(Set<String> changed) {
    Set<String> targets = new HashSet<>();
    for (String path : changed) {
      for (String to = links.get(path); to != null && targets.add(to); ) {
        to = links.get(to);
      }
    }
    return targets;
  }

  /** Adds what a task of a check would change. */
  public synchronized void add(ModuleCall<?, ?> call, List<Change> planned) {
    installsPackages |= has(call, ModuleTrait.INSTALLS_PACKAGES);
    PathArguments arguments = new PathArguments(call);
    resources.add(call, arguments);
    Set<String> managed = arguments.changed();
    // The probe did not find what is behind a link that does not exist yet.
    addAny(linkTargets(managed), EnumSet.complementOf(EnumSet.of(Kind.FILES_BELOW)));
    links.putAll(arguments.links());
    if (planned.stream().anyMatch(change -> change.property().equals("state"))) {
      // Paths through the link lead to other files.
      arguments.links().keySet().forEach(link -> add(link, Kind.FILES_BELOW));
    }
    emptyDirectories.removeAll(managed);
    if (!usesTrees(call, arguments)
        && planned.stream().anyMatch(PendingChanges::createsDirectory)) {
      emptyDirectories.addAll(managed);
    }
    for (Change change : planned) {
      changes.add(change.hashCode());
      Set<String> changed = new HashSet<>(managed);
      change.file().ifPresent(file -> changed.add(file.path().value()));
      Kind kind = kind(call, change);
      changed.forEach(path -> add(path, kind));
      if (kind != Kind.PERMISSIONS) {
        texts.keySet().removeAll(changed);
      }
      change.file().ifPresent(file -> texts.put(file.path().value(), file.after()));
      if (usesTrees(call, arguments) || change.after().equals(ABSENT)) {
        managed.forEach(path -> add(path, Kind.FILES_BELOW));
      }
    }
  }

  private void add(String path, Kind kind) {
    paths.computeIfAbsent(path, _ -> EnumSet.noneOf(Kind.class)).add(kind);
  }

  private static Kind kind(ModuleCall<?, ?> call, Change change) {
    boolean wholeFiles = has(call, ModuleTrait.USES_WHOLE_FILES);
    boolean comesOrGoes = change.before().equals(ABSENT) || change.after().equals(ABSENT);
    if (has(call, ModuleTrait.TAKES_COMMAND_LINE)
        || change.property().equals("state")
        || (comesOrGoes && (wholeFiles || change.property().equals("content")))) {
      return Kind.EXISTENCE;
    }
    return PERMISSIONS.contains(change.property())
        ? Kind.PERMISSIONS
        : wholeFiles ? Kind.CONTENT : Kind.PART_OF_CONTENT;
  }

  /** Returns whether an earlier task would create, replace or remove a part of a path. */
  public synchronized boolean redirects(String path) {
    return related(path, false).stream()
        .anyMatch(changed -> changed.getValue().contains(Kind.EXISTENCE));
  }

  /** Returns the text that a pending change gives to a file, if it is known. */
  public synchronized Optional<Bytes> text(RemotePath path) {
    return texts.get(path.value()) instanceof Content.Inline(Bytes bytes)
        ? Optional.of(bytes)
        : Optional.empty();
  }

  /**
   * Returns the pending change that what a task found depends on, in words.
   *
   * @param result what the task registers
   */
  public synchronized Optional<String> findFor(
      ModuleCall<?, ?> call, Supplier<Map<String, Value>> result) {
    return findForFiles(call, result).or(() -> resources.findFor(call));
  }

  /** As {@link #findFor}, for a task that acts in every state of what it names: a restart. */
  public synchronized Optional<String> findForFiles(
      ModuleCall<?, ?> call, Supplier<Map<String, Value>> result) {
    if (isEmpty()) {
      return Optional.empty();
    }
    PathArguments arguments = new PathArguments(call);
    boolean foundNothing = foundNothing(result.get()) || arguments.has(Set.of("removes"));
    return findFor(call, arguments, foundNothing, Set.of())
        .or(
            () ->
                arguments.named().stream()
                    .findFirst()
                    .filter(_ -> installsPackages && foundNothing)
                    .map(path -> "an earlier task installs packages, which may bring " + path));
  }

  private Optional<String> findFor(
      ModuleCall<?, ?> call, PathArguments arguments, boolean foundNothing, Set<String> ignored) {
    boolean readsBelow = foundNothing || usesTrees(call, arguments);
    Set<Kind> relevant = EnumSet.of(Kind.EXISTENCE);
    if (has(call, ModuleTrait.USES_WHOLE_FILES)) {
      relevant.addAll(Set.of(Kind.CONTENT, Kind.PART_OF_CONTENT));
    }
    if (has(call, ModuleTrait.EDITS_TEXT)) {
      relevant.add(Kind.CONTENT);
    }
    if (call.module() instanceof ReadOnlyModule && call.instance().task().register().isPresent()) {
      relevant.addAll(Set.of(Kind.CONTENT, Kind.PART_OF_CONTENT, Kind.PERMISSIONS));
    }
    if (arguments.has(PERMISSIONS)) {
      relevant.add(Kind.PERMISSIONS);
    }
    for (String path : arguments.named()) {
      for (Map.Entry<String, Set<Kind>> pending : related(path, readsBelow)) {
        String changed = pending.getKey();
        for (Kind kind : ignored.contains(changed) ? Set.<Kind>of() : pending.getValue()) {
          if (path.equals(changed)
              ? (relevant.contains(kind) && !isKnown(call, kind, path))
                  || (kind == Kind.FILES_BELOW && readsBelow)
              : (kind == Kind.FILES_BELOW && RemotePath.of(changed).contains(path))
                  || (readsBelow && RemotePath.of(path).contains(changed))) {
            return Optional.of("an earlier task " + kind.words + " " + changed);
          }
        }
      }
    }
    return Optional.empty();
  }

  /** Returns the changes of a path, of those above it and, if asked for, of those below it. */
  private List<Map.Entry<String, Set<Kind>>> related(String path, boolean below) {
    List<Map.Entry<String, Set<Kind>>> found = new ArrayList<>();
    for (int end = 1; end <= path.length(); end++) {
      if (end == 1 || end == path.length() || path.charAt(end) == '/') {
        String above = path.substring(0, end);
        found.addAll(paths.subMap(above, true, above, true).entrySet());
      }
    }
    if (below) {
      String directory = RemotePath.of(path).value().replaceFirst("/$", "");
      // "0" is the character after the slash.
      found.addAll(paths.subMap(directory + "/", directory + "0").entrySet());
    }
    return found;
  }

  /**
   * Returns whether a change affects a path that a call names, one above it or one below it.
   *
   * @param onTexts whether the call was planned on the texts of earlier edits
   */
  public synchronized boolean mayAffect(ModuleCall<?, ?> call, boolean onTexts) {
    Set<String> named = new PathArguments(call).named();
    return named.stream()
        .anyMatch(
            path ->
                related(path, true).stream()
                    .anyMatch(
                        changed ->
                            !path.equals(changed.getKey())
                                || !onTexts
                                || !EDITS.containsAll(changed.getValue())));
  }

  /** The task was planned on the text that the pending change writes. */
  private boolean isKnown(ModuleCall<?, ?> call, Kind kind, String path) {
    return kind == Kind.CONTENT
        && has(call, ModuleTrait.EDITS_TEXT)
        && text(new RemotePath(path)).isPresent();
  }

  private static boolean has(ModuleCall<?, ?> call, ModuleTrait trait) {
    return call.instance().task().has(trait);
  }

  /** Returns whether a task reads or changes everything below the directories that it names. */
  private static boolean usesTrees(ModuleCall<?, ?> call, PathArguments arguments) {
    return has(call, ModuleTrait.USES_DIRECTORY_TREES) || arguments.copyTree();
  }

  private static boolean foundNothing(Map<String, Value> result) {
    return result.getOrDefault("state", Value.text("")).toString().equals(ABSENT)
        || result.getOrDefault("matched", Value.text("")).toString().equals("0")
        || result.values().stream()
            .anyMatch(
                value ->
                    value instanceof Value.Entries found
                        && found.get("exists").filter(Value.bool(false)::equals).isPresent());
  }
}
