package dev.plumb.prune.leftover;

import dev.plumb.module.Resource;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Thing;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Orders the removals of a host, and keeps each thing that a remaining one depends on. */
public final class Dependencies {
  public static final List<String> UNIT_STATES =
      List.of(Resource.RUNNING_SERVICE, Resource.ENABLED_SERVICE);

  /** What no undo brings back, in the order of its removal, which is after all else. */
  public static final List<String> FINAL = List.of(Resource.USER, Resource.GROUP, Resource.PACKAGE);

  private Dependencies() {}

  public static Optional<String> unitOf(Thing file) {
    return Optional.of(file.name().substring(file.name().lastIndexOf('/') + 1))
        .filter(_ -> file.isPath() && file.name().contains("/systemd/"));
  }

  /** Returns the template of an instance, and any other unit itself. */
  private static String template(String unit) {
    return unit.replaceFirst("@.+(\\.\\w+)$", "@$1");
  }

  /**
   * Returns a unit with those whose files it needs: its template, and the service that it starts.
   */
  static List<String> unitsNeededBy(String unit) {
    return Stream.of(unit, unit.replaceFirst("\\.(timer|socket|path)$", ".service"))
        .flatMap(each -> Stream.of(each, template(each)))
        .distinct()
        .toList();
  }

  /** Returns the leftovers in their order. A part counts as absent if its file goes. */
  public static List<Candidate> settle(List<Candidate> found) {
    List<Candidate> all = new ArrayList<>(found);
    all.sort(
        Comparator.comparingInt(Dependencies::rank)
            .thenComparing(
                each -> each.now().file() + " " + each.now().describe(),
                Comparator.reverseOrder()));
    List<Candidate> before;
    do {
      before = List.copyOf(all);
      Map<String, Candidate> needed = new HashMap<>();
      all.stream()
          .filter(Candidate::remains)
          .forEach(each -> needs(each).forEach(name -> needed.put(name, each)));
      Set<String> units =
          all.stream()
              .filter(Candidate::goes)
              .flatMap(each -> unitOf(each.now()).stream())
              .collect(Collectors.toSet());
      all.replaceAll(each -> each.goes() ? settle(each, needed, units) : each);
    } while (!all.equals(before));
    Set<String> removed =
        all.stream()
            .filter(each -> each.goes() && each.now().isPath())
            .map(each -> each.now().file())
            .collect(Collectors.toSet());

    all.replaceAll(each -> each.now().isInFile() && each.goes() ? settlePart(each, removed) : each);
    return all;
  }

  private static Candidate settlePart(Candidate part, Set<String> removed) {
    if (removed.contains(part.now().file())) {
      return part.with(part.now().with(Thing.ABSENT));
    }
    return part.now().module().isEmpty() ? part.keptBy(KeepRule.SECRET_TEXT) : part;
  }

  private static Candidate settle(
      Candidate each, Map<String, Candidate> needed, Set<String> units) {
    Thing thing = each.now();
    Optional<Candidate> other =
        Stream.of(
                Optional.of(thing.isPath() ? thing.file() : thing.file() + "/"),
                unitOf(thing),
                unitFileOfDropIn(thing).map(file -> file + "/*"))
            .flatMap(Optional::stream)
            .flatMap(name -> Stream.ofNullable(needed.get(name)))
            .findFirst();
    if (other.isPresent()) {
      return each.keptBy(
          KeepRule.TOGETHER, other.get().now().kind() + " " + other.get().entry().shownName());
    }
    return UNIT_STATES.contains(thing.kind())
            && !units.contains(thing.name())
            && !units.contains(template(thing.name()))
        ? each.keptBy(KeepRule.UNIT_FILE_STAYS)
        : each;
  }

  private static Optional<String> unitFileOfDropIn(Thing file) {
    return unitOf(file)
        .map(_ -> RemotePath.of(file.file()).parent().value())
        .filter(directory -> directory.endsWith(".d"))
        .map(directory -> directory.substring(0, directory.length() - 2));
  }

  /**
   * Returns paths and units. After a file, a slash stands for its content, and a slash and a star
   * for its drop-ins.
   */
  private static List<String> needs(Candidate remaining) {
    Thing thing = remaining.now();
    List<String> needs = new ArrayList<>(remaining.mentions());
    if (!thing.isPath()) {
      needs.addAll(
          UNIT_STATES.contains(thing.kind()) ? unitsNeededBy(thing.name()) : List.of(thing.file()));
      return needs;
    }
    needs.addAll(List.of(RemotePath.of(thing.file()).parent().value(), thing.file() + "/*"));
    PathThings.target(thing).ifPresent(needs::add);
    unitOf(thing).ifPresent(unit -> unitsNeededBy(unit).stream().skip(1).forEach(needs::add));
    if (remaining.entry().writesWhole()) {
      needs.add(thing.file() + "/");
    }
    return needs;
  }

  private static int rank(Candidate candidate) {
    Thing thing = candidate.now();
    if (thing.isPath()) {
      return PathThings.target(thing).isPresent() ? 2 : 3;
    }
    if (FINAL.contains(thing.kind())) {
      return 4 + FINAL.indexOf(thing.kind());
    }
    return UNIT_STATES.contains(thing.kind()) ? 0 : 1;
  }
}
