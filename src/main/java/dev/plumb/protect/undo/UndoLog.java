package dev.plumb.protect.undo;

import dev.plumb.engine.handler.HandlerMarkers;
import dev.plumb.restore.FormerFile;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.restore.Words;
import dev.plumb.value.UserName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;

/**
 * What a run has saved as one user on one host: format 1 of the file "log".
 *
 * <pre>
 * J WORDS      written by plumb; the first word is a constant of this class
 * P PATH       the following lines describe it: M missing, S mode and owner, L target, X extended
 *              attributes, C path of the copy within the run's directory, T all below it follows, H secret, ! why not saved
 * DIGEST NAME  of a copy or a path
 * A            the new states follow
 * E            ends the former or the new states of a batch
 * </pre>
 *
 * @param stays describes what cannot be taken back
 * @param unsaved the paths among that whose former state is gone
 * @param copies the paths that tasks have written from each path of the host
 * @param handlers markers by host
 * @param stillDue the markers of handlers that such changes have notified
 * @param once describes the handlers that have run and must not run again, by their names
 * @param recordLines what an undo adds to the host's record
 */
public record UndoLog(
    String directory,
    List<Item> items,
    Set<String> stays,
    List<String> unsaved,
    Map<String, Set<String>> copies,
    Map<String, Set<String>> handlers,
    Set<String> stillDue,
    Map<String, String> once,
    String recordLines,
    Set<String> ids,
    Set<Pointer> others) {
  static final String BATCH = "batch";
  static final String SELF = "log";
  static final String OTHER = "other";
  static final String STAYS = "stays";
  static final String HANDLER = "handler";
  static final String NOT_AGAIN = "restored";
  static final String STILL_DUE = "due";
  static final String RECORD = "record";
  static final String WRITTEN = "written";

  /** After {@link #WRITTEN}: the path has the output of a command that will not run again. */
  static final String ONLY_COPY = "only copy";

  /**
   * Likewise: the path may have a generated key or a backup, on which a change that stays may
   * depend.
   */
  static final String NEW_KEY = "key";

  /** Likewise: the task has read the path that follows. */
  static final String COPY_OF = "copy of";

  /** Ends the description after {@link #STAYS}. */
  static final String MIGRATION = ", a migration";

  static final String BEFORE = "before";
  static final String EDITED = "edited";
  static final String AFTER = "after";

  private static final String INCOMPLETE =
      "changes that the log lacks, because it is damaged or the disk was full";

  /** When the run first changed a thing. */
  public record Position(long batch, int index) {}

  /**
   * @param secret whether a task with a secret has changed it
   */
  public record Item(Position position, Restoration restoration, boolean secret) {}

  /**
   * @param user empty for the login user
   */
  public record Pointer(String id, String host, String user) {}

  /**
   * Returns whether a change stays, and several services or a migration may depend on the files.
   */
  boolean mayBindFiles() {
    long restarts =
        handlers.values().stream()
                .flatMap(Set::stream)
                .map(HandlerMarkers::name)
                .filter(name -> !once.containsKey(name))
                .distinct()
                .count()
            + items.stream()
                .filter(each ->
                    each.restoration() instanceof Restoration.OfThing(_, Thing thing)
                        && thing.kind().equals(UndoScope.REPEATED))
                .count();
    return stays.stream().anyMatch(each -> each.endsWith(MIGRATION))
        || (restarts > 1 && !(stays.isEmpty() && once.isEmpty()));
  }

  static String editedMeanwhile(String what) {
    return "earlier changes of "
        + what
        + ", which a command or somebody else changed during the run";
  }

  /**
   * Keeps what may be an only copy. That is a guess, which must not leave a service down: so a
   * replaced file still returns, and the run's version moves to a place that no later run trims.
   *
   * @param describe returns what stays, for each such file
   */
  void keep(Function<FormerFile, Optional<String>> describe) {
    String place = directory.replaceFirst("/undo/(?=[^/]*$)", "/kept/");
    List<Item> all = List.copyOf(items);
    items.clear();
    for (Item item : all) {
      if (!(item.restoration() instanceof FormerFile file) || describe.apply(file).isEmpty()) {
        items.add(item);
      } else if (file.isReplaced()) {
        items.add(new Item(item.position(), file.keepingAt(place + file.path()), item.secret()));
      } else {
        describe.apply(file).ifPresent(stays::add);
      }
    }
  }

  static UndoLog read(String text, String directory, boolean diff) {
    Reader reader = new Reader(directory);
    for (String line : text.split("\n")) {
      try {
        reader.add(line);
      } catch (IllegalArgumentException | IndexOutOfBoundsException _) {
        reader.log.stays.add(INCOMPLETE);
      }
    }
    return reader.end(diff);
  }

  private static final class Reader {
    final UndoLog log;
    final PathHistory paths;
    final Map<String, Map.Entry<Position, Thing>> before = new HashMap<>();
    final Map<String, Thing> after = new HashMap<>();
    final Set<String> notAgain = new HashSet<>();
    final Set<String> written = new HashSet<>();
    final Map<String, String> irreplaceable = new HashMap<>();
    final List<String> recordLines = new ArrayList<>();
    long batch;
    int index;

    Reader(String directory) {
      log =
          new UndoLog(
              directory,
              new ArrayList<>(),
              new LinkedHashSet<>(),
              List.of(),
              new TreeMap<>(),
              new HashMap<>(),
              new HashSet<>(),
              new TreeMap<>(),
              "",
              new HashSet<>(),
              new LinkedHashSet<>());
      paths = new PathHistory(directory);
    }

    Position next() {
      return new Position(batch, index++);
    }

    void add(String line) {
      if (line.equals("incomplete")) {
        log.stays.add(INCOMPLETE);
      } else if (line.startsWith("J ")) {
        add(Words.split(line.substring(2)));
      } else {
        paths.add(line, this::next);
      }
    }

    void add(List<String> words) {
      String first = words.get(1);
      switch (words.get(0)) {
        case BATCH -> {
          batch = Long.parseLong(first);
          paths.begin(false);
        }
        case SELF -> log.ids.add(first);
        case OTHER ->
            log.others.add(
                new Pointer(
                    first,
                    words.get(2),
                    words.get(3).isEmpty() ? "" : UserName.of(words.get(3)).value()));
        case STAYS -> log.stays.add(first);
        case HANDLER -> log.handlers.computeIfAbsent(first, _ -> new TreeSet<>()).add(words.get(2));
        case NOT_AGAIN -> {
          if (words.size() > 2) {
            log.once.put(first, words.get(2));
          } else {
            notAgain.add(first);
          }
        }
        case STILL_DUE -> log.stillDue.add(first);
        case RECORD -> recordLines.add(first);
        case WRITTEN -> {
          if (words.size() > 4 && words.get(2).equals(COPY_OF)) {
            log.copies.computeIfAbsent(words.get(4), _ -> new TreeSet<>()).add(words.get(3));
          } else if (words.size() > 3) {
            irreplaceable.put(words.get(3), words.get(2));
          } else {
            written.add(first);
          }
        }
        case BEFORE ->
            before.putIfAbsent(Thing.read(first).id(), Map.entry(next(), Thing.read(first)));
        case EDITED -> {
          Thing found = Thing.read(first);
          before.put(found.id(), Map.entry(next(), found));
          log.stays.add(editedMeanwhile(found.describe()));
        }
        case AFTER -> after.put(Thing.read(first).id(), Thing.read(first));
        default -> throw new IllegalArgumentException("must be a line of the log");
      }
    }

    void keepIrreplaceable() {
      boolean othersStay = !log.stays.isEmpty();
      log.keep(file ->
          Optional.ofNullable(irreplaceable.get(file.path()))
              .filter(kind -> kind.equals(ONLY_COPY) || (kind.equals(NEW_KEY) && othersStay))
              .map(_ -> file.path() + ", whose content cannot be made again"));
    }

    UndoLog end(boolean diff) {
      before.forEach((id, first) -> {
        Thing left = after.getOrDefault(id, first.getValue());
        if (!left.value().equals(first.getValue().value())) {
          log.items.add(
              new Item(first.getKey(), new Restoration.OfThing(left, first.getValue()), false));
        }
      });
      log.handlers
          .values()
          .forEach(all -> all.removeIf(each -> notAgain.contains(HandlerMarkers.name(each))));
      paths.collect(written, diff, log.items, log.stays);
      keepIrreplaceable();
      return new UndoLog(
          log.directory,
          log.items,
          log.stays,
          paths.unsaved(),
          log.copies,
          log.handlers,
          log.stillDue,
          log.once,
          String.join("", recordLines.reversed()),
          log.ids,
          log.others);
    }
  }
}
