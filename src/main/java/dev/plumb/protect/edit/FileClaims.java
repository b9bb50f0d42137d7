package dev.plumb.protect.edit;

import dev.plumb.change.Change;
import dev.plumb.engine.predict.PendingChanges;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.task.HostCall;
import dev.plumb.host.files.EditedFile;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.PathUse;
import dev.plumb.module.internal.SpecValues;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** What the tasks of a host have declared for paths. */
final class FileClaims {

  /** In bytes. Trying all earlier edits of a long loop on a long file would take cubic time. */
  private static final int MAX_COMPARED = 1 << 19;

  private static final int MIN_EDITS = 8;
  private static final String CONTENT = "content";
  private static final String BLOCK = "block";

  private static final class Entry {
    private final Map<String, Claim> values = new HashMap<>();

    /** The edits that hold for the text. */
    private final List<TextEdit> edits = new ArrayList<>();

    private @Nullable Bytes text;

    /** Whether the file is still missing, so that the text has only what the edits add. */
    private boolean isGuess;
  }

  private final NavigableMap<String, Entry> paths = new TreeMap<>();

  <S extends Record, T> void add(HostCall<S, T> on, T state, Claim.Conflict conflict) {
    ModuleCall<S, T> call = on.call();
    Optional<TextEdit> edit = TextEdit.of(call);
    Optional<PlacedFile> placed =
        edit.isEmpty() || call.footprint().paths().stream().anyMatch(FileClaims::setsPermissions)
            ? PlacedFile.of(on, state)
            : Optional.empty();
    Optional<RemotePath> own = edit.map(TextEdit::path).or(() -> placed.map(it -> it.use().path()));
    Map<String, String> permissions = placed.map(PlacedFile::permissions).orElse(Map.of());
    for (PathUse use : call.footprint().paths()) {
      boolean isOwn = own.equals(Optional.of(use.path()));
      if (use.changes()) {
        forgetPermissions(use.path(), isOwn ? permissions.keySet() : Set.of());
      }
      if (use.access() == PathUse.Access.READS || use.access() == PathUse.Access.REMOVES) {
        forget(use.path(), true);
      } else if (use.changes() && !isOwn && (use.tree() || own.isEmpty())) {
        forget(use.path(), use.tree());
      }
    }
    if (own.isEmpty()) {
      return;
    }
    Entry entry = paths.computeIfAbsent(own.get().value(), _ -> new Entry());
    if (edit.isPresent() && on.innermost(state) instanceof EditedFile found) {
      begin(entry, on, own.get(), found);
      addEdit(entry, edit.get(), conflict);
    } else {
      placed.ifPresent(file -> addWhole(entry, call, file, conflict));
    }
    permissions.forEach((aspect, value) ->
        new Claim(call, value).replace(entry.values, aspect, own.get(), conflict));
  }

  private static boolean setsPermissions(PathUse use) {
    return !use.permissions().isEmpty();
  }

  /** Sets the text that an edit finds. In a check, the host lacks the earlier ones. */
  private static void begin(Entry entry, HostCall<?, ?> on, RemotePath path, EditedFile found) {
    boolean isCheck = on.task().context().mode().check();
    if (!isCheck || entry.text == null) {
      Optional<Bytes> pending = on.session().pendingChanges().loadText(path);
      entry.text = pending.orElse(found.text().content());
      entry.isGuess = pending.isEmpty() && found.text() instanceof TextFile.Missing && isCheck;
    }
  }

  private static void addEdit(Entry entry, TextEdit edit, Claim.Conflict conflict) {
    Bytes before = Objects.requireNonNull(entry.text);
    Bytes after = edit.apply(before);
    ModuleCall<?, ?> call = edit.call();
    if (!after.equals(before) && !edit.removes()) {
      List<String> changed = changedLines(before, after);
      entry.edits.reversed().stream()
          .filter(earlier -> earlier.mayNotice(changed))
          .limit(Math.max(MIN_EDITS, MAX_COMPARED / (after.size() + 1)))
          .filter(earlier -> fight(earlier, edit, before, after, entry.isGuess))
          .findFirst()
          .ifPresent(earlier -> conflict.with(earlier.call(), describe(edit)));
    }
    if (hasDefaultMarker(call)) {
      if (edit.removes()) {
        entry.values.remove(BLOCK);
      } else {
        Claim block =
            new Claim(call, SpecValues.get(call.spec(), BLOCK).orElseThrow().toString().strip());
        block.replace(
            entry.values, BLOCK, "", (earlier, _) -> conflict.with(earlier, describe(edit)));
      }
    }
    entry.text = after;
    if (!edit.removes()) {
      entry.edits.add(edit);
    }
  }

  /** Returns the lines of both texts between their common beginning and their common end. */
  private static List<String> changedLines(Bytes before, Bytes after) {
    byte[] old = before.toArray();
    byte[] now = after.toArray();
    int start = Arrays.mismatch(old, now);
    while (start > 0 && old[start - 1] != '\n') {
      start--;
    }
    int common = 0;
    for (int i = 1;
        i < Math.min(old.length, now.length) - start && old[old.length - i] == now[now.length - i];
        i++) {
      common = old[old.length - i] == '\n' ? i - 1 : common;
    }
    return Stream.of(
            Bytes.of(old, start, old.length - common), Bytes.of(now, start, now.length - common))
        .flatMap(part -> Stream.of(part.text().split("(?<=\n)")))
        .filter(line -> !line.isEmpty())
        .toList();
  }

  /** Returns whether an edit undoes an earlier one, and does so again in the next run. */
  private static boolean fight(
      TextEdit earlier, TextEdit later, Bytes before, Bytes after, boolean isGuess) {
    Bytes again = earlier.apply(after);
    return !again.equals(after)
        && earlier.holds(before)
        // Other lines of the real file could come between an expression and its match.
        && (!isGuess || again.equals(before))
        && !earlier.holds(later.apply(again));
  }

  private static String describe(TextEdit edit) {
    return SpecValues.has(edit.call().spec(), "marker")
        ? "Both write the same block of %s. Each block needs its own \"marker\", such as \"# {mark} NAME\""
            .formatted(edit.path())
        : "Both edit the same part of %s".formatted(edit.path());
  }

  /** Such tasks share their block only by accident, whatever runs between them. */
  private static boolean hasDefaultMarker(ModuleCall<?, ?> call) {
    return SpecValues.has(call.spec(), "marker")
        && call.instance().task().args() instanceof Value.Entries args
        && args.map().keySet().stream().noneMatch(name -> name.startsWith("marker"));
  }

  private static void addWhole(
      Entry entry, ModuleCall<?, ?> call, PlacedFile file, Claim.Conflict conflict) {
    RemotePath path = file.use().path();
    file.use()
        .linkTarget()
        .ifPresent(to -> new Claim(call, to.value()).replace(entry.values, "src", path, conflict));
    if (file.use().access() != PathUse.Access.WRITES) {
      return;
    }
    file.digest()
        .ifPresentOrElse(
            digest -> new Claim(call, digest.hex()).replace(entry.values, CONTENT, path, conflict),
            () -> entry.values.remove(CONTENT));
    Optional<Bytes> text =
        entry.edits.isEmpty() ? Optional.empty() : file.text().flatMap(PendingChanges::load);
    for (TextEdit earlier : entry.edits) {
      if (text.isPresent() ? !earlier.holds(text.get()) : isUndoneInSync(entry, file)) {
        conflict.with(
            earlier.call(), "One edits %s, and the other then replaces that file".formatted(path));
        break;
      }
    }
    entry.edits.clear();
    entry.values.remove(BLOCK);
    entry.text = null;
  }

  /** A check finds the file as its last task has left it, although the edits would change it. */
  private static boolean isUndoneInSync(Entry entry, PlacedFile file) {
    Bytes edited = entry.text;
    return file.text().isEmpty()
        && edited != null
        && file.digest().filter(digest -> !digest.equals(edited.sha256())).isPresent();
  }

  /** A path can be opened for the changes at or below it, and be closed again. */
  private void forgetPermissions(RemotePath changed, Set<String> declared) {
    for (RemotePath path = changed; ; path = path.parent()) {
      Entry entry = paths.get(path.value());
      Set<String> kept = path.equals(changed) ? declared : Set.of();
      if (entry != null) {
        entry.values.keySet().removeIf(it -> Change.PERMISSIONS.contains(it) && !kept.contains(it));
      }
      if (path.equals(path.parent())) {
        return;
      }
    }
  }

  private void forget(RemotePath path, boolean below) {
    paths.remove(path.value());
    if (below) {
      // "0" is the character after the slash.
      paths.subMap(path + "/", path + "0").clear();
    }
  }

  /**
   * Forgets what a task may use.
   *
   * @param words its arguments, which keep a block with the default marker unless they name its
   *     file
   */
  void forget(Supplier<String> words) {
    paths
        .entrySet()
        .removeIf(each -> {
          Entry entry = each.getValue();
          entry.values.keySet().retainAll(Set.of(BLOCK));
          entry.edits.clear();
          entry.text = null;
          return entry.values.isEmpty()
              || Pattern.compile(
                      "(?<![\\w.-])%s(?![\\w.-])"
                          .formatted(Pattern.quote(RemotePath.of(each.getKey()).name())))
                  .matcher(words.get())
                  .find();
        });
  }
}
