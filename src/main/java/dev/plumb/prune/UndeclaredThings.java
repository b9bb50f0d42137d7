package dev.plumb.prune;

import dev.plumb.engine.EngineRun;
import dev.plumb.engine.task.HostRun;
import dev.plumb.prune.leftover.Candidate;
import dev.plumb.prune.leftover.HostSurvey;
import dev.plumb.restore.Thing;
import dev.plumb.restore.place.Addition;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * What a check has found in the places of a host, for a caller that reports it itself.
 *
 * @param all the additions that the project does not or may not declare
 * @param drift those that a check reports as drift
 * @param problems why some exclusive places could not be read
 * @param mayDeclare whether the project may declare a path outside the places
 */
public record UndeclaredThings(
    HostName host,
    List<Candidate> all,
    List<Candidate> drift,
    List<String> problems,
    Predicate<String> mayDeclare) {

  /**
   * Lets a check end with a search.
   *
   * @param listsUsual whether to search the usual places too
   * @param atEnd is called for each host that has reached its end, while it is still connected
   */
  public static void search(
      EngineRun run,
      Supplier<List<OtherPlaybook>> others,
      boolean listsUsual,
      Consumer<UndeclaredThings> atEnd) {
    AdditionSearch additions = new AdditionSearch(run, listsUsual);
    EngineRun _ =
        Leftovers.search(
            run,
            Optional.of(additions),
            search -> {
              SortedMap<HostName, List<Candidate>> found = search.find(Optional.empty());
              Leftovers.consult(run, others, found);
              for (Map.Entry<HostName, List<Candidate>> each : found.entrySet()) {
                HostName host = each.getKey();
                List<Candidate> all =
                    each.getValue().stream()
                        .filter(thing -> !thing.now().isAbsent())
                        .filter(thing -> thing.isUndeclared() || thing.guess().isPresent())
                        .toList();
                atEnd.accept(
                    new UndeclaredThings(
                        host,
                        all,
                        all.stream().filter(thing -> additions.isDrift(host, thing)).toList(),
                        additions.problems(host),
                        path -> mayDeclare(search, additions, run.host(host).orElseThrow(), path)));
              }
            });
  }

  private static boolean mayDeclare(
      LeftoverSearch search, AdditionSearch additions, HostRun host, String path) {
    HostSurvey survey = search.survey(host, additions.begin(host).stream().toList());
    List<Candidate> _ = survey.find(false);
    Thing file = new Thing("", Thing.PATH, path, path, List.of(), "file .", "");
    Addition found =
        new Addition(
            file,
            List.of(file.id()),
            "",
            RemotePath.of(path).parent().value(),
            path,
            "",
            Duration.ZERO,
            Addition.Need.NOTHING,
            0,
            "",
            false);
    return survey.judge(found, List.of()).isEmpty();
  }
}
