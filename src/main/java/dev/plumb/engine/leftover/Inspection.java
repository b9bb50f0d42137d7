package dev.plumb.engine.leftover;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.drift.Ownership;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Restoration;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Thing;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Set;

/**
 * Compares leftovers with what plumb left.
 *
 * @param named patterns of what is to go in spite of doubts
 */
public record Inspection(Ownership ownership, ModuleRegistry modules, List<String> named) {

  /**
   * @param paths of all leftovers of the host
   */
  public Probe<Candidate> probe(Candidate candidate, Set<String> paths) {
    Thing made = candidate.entry().made().orElseThrow();
    Probe<Candidate> state =
        new Restoration.OfThing(made, made.with(Thing.ABSENT))
            .find(modules)
            .map(probe -> probe.map(found -> judge(candidate, made, found)))
            .orElseGet(() -> listed(candidate, made, paths));
    Probe<Candidate> whole =
        !made.value().equals(PathThings.DIRECTORY)
            ? state
            : state.and(
                PathThings.children(made.file()),
                (found, names) ->
                    names.stream().allMatch(name -> paths.contains(made.file() + "/" + name))
                        ? found
                        : found.unremovable("it has other content"));
    return new Probe<>(
        whole.questions(),
        answers ->
            whole.read(answers) instanceof Reading.Observed<Candidate> known
                ? known
                : Reading.of(candidate.unremovable("it cannot be read")));
  }

  private static Probe<Candidate> listed(Candidate candidate, Thing made, Set<String> paths) {
    Candidate listed = candidate.unremovable("plumb does not remove such things");
    if (made.kind().equals(Thing.HOME)) {
      return PathThings.identity(made.name(), true)
          .map(id -> id.isPresent() ? listed : candidate.with(made.with(Thing.ABSENT)));
    }
    // A line with a secret can go with its file.
    return Probe.constant(paths.contains(made.file()) ? candidate : listed);
  }

  private Candidate judge(Candidate listed, Thing made, Restorer.Found found) {
    Thing now = made.with(found.thing().value(), found.thing().detail());
    Candidate candidate = listed.with(now).namedBy(named);
    if (now.isAbsent()) {
      return candidate;
    }
    if (made.value().equals(Thing.UNKNOWN)) {
      return candidate.unremovable("plumb does not know its content");
    }
    if (!ownership.isUnchanged(made, now)
        || (made.isPath() && !made.detail().isEmpty() && !made.detail().equals(now.detail()))) {
      return candidate.unremovable("it has changed since");
    }
    if (found.plan() instanceof Plan.Refused<?>(Diagnostic why, _)) {
      return candidate.unremovable("its removal is refused: " + why.summary());
    }
    return Dependencies.FINAL.contains(made.kind()) || made.kind().equals(Thing.MEMBERSHIP)
        ? candidate.doubted("it goes only by name")
        : candidate;
  }
}
