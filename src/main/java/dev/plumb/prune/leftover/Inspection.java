package dev.plumb.prune.leftover;

import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.engine.drift.Ownership;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.Resource;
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
        !made.value().equals(PathThings.DIRECTORY) || candidate.isForeign()
            ? state
            : state.and(
                PathThings.children(made.file()),
                (found, names) ->
                    names.stream().allMatch(name -> paths.contains(made.file() + "/" + name))
                        ? found
                        : found.keptBy(KeepRule.OTHER_CONTENT));
    return new Probe<>(
        whole.questions(),
        answers ->
            whole.read(answers) instanceof Reading.Observed<Candidate> known
                ? known
                : Reading.of(candidate.keptBy(KeepRule.UNREADABLE)));
  }

  private static Probe<Candidate> listed(Candidate candidate, Thing made, Set<String> paths) {
    Candidate listed = candidate.keptBy(KeepRule.NOT_REMOVABLE);
    if (made.kind().equals(Thing.HOME)) {
      return PathThings.identity(made.name(), true)
          .map(id -> id.isPresent() ? listed : candidate.with(made.with(Thing.ABSENT)));
    }
    // A line with a secret can go with its file.
    return Probe.constant(paths.contains(made.file()) ? candidate : listed);
  }

  private Candidate judge(Candidate listed, Thing made, Restorer.Found found) {
    Thing now =
        made.with(
            found.thing().value(),
            (listed.isForeign() && !made.isPath() ? made : found.thing()).detail());
    Candidate candidate = listed.with(now).namedBy(named);
    if (now.isAbsent()) {
      return candidate;
    }
    if (listed.isForeign()
        && now.kind().equals(Resource.ENABLED_SERVICE)
        && now.value().equals(Thing.UNKNOWN)) {
      // A unit without [Install] is neither enabled nor disabled.
      return candidate.with(now.with(Thing.ABSENT));
    }
    // Only the user can tell whether a rule is still plumb's, since its record has no state.
    boolean isRule = made.kind().equals(Thing.UFW_RULE);
    if (!isRule && (listed.isForeign() ? now : made).value().equals(Thing.UNKNOWN)) {
      return candidate.keptBy(KeepRule.UNKNOWN_CONTENT);
    }
    boolean hasOtherPermissions =
        made.isPath() && !made.detail().isEmpty() && !made.detail().equals(now.detail());
    if (!isRule
        && !listed.isForeign()
        && (!ownership.isUnchanged(made, now) || hasOtherPermissions)) {
      return candidate.keptBy(KeepRule.CHANGED);
    }
    if (found.plan() instanceof Plan.Refused<?>(Diagnostic why, _)) {
      return candidate.keptBy(KeepRule.REFUSED, why.summary());
    }
    return isRule
            || Dependencies.FINAL.contains(made.kind())
            || made.kind().equals(Thing.MEMBERSHIP)
        ? candidate.keptBy(KeepRule.ONLY_BY_NAME)
        : candidate;
  }
}
