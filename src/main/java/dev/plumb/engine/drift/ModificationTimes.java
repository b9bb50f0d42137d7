package dev.plumb.engine.drift;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.engine.event.RoundTrip;
import dev.plumb.engine.session.HostText;
import dev.plumb.module.Findings;
import dev.plumb.restore.FileTimes;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * Asks a host when the files of a call were changed, and whether they are private, in one request.
 */
public record ModificationTimes(DriftTracker.Call checked) {

  /** What the host shows of the file of a change. */
  public record Found(Optional<Instant> modified, boolean isPrivate) {
    static final Found NOTHING = new Found(Optional.empty(), false);
  }

  /** Returns the answer for each change, or an empty list if the host cannot answer. */
  public List<Found> of(List<Change> changes) {
    Probe<List<Found>> all =
        Probe.all(
            changes.stream()
                .map(change -> probe(change).and(privacy(change), Found::new))
                .toList());
    return !all.questions().isEmpty()
            && checked.session().query(RoundTrip.Cause.LAST_APPLIED, checked.call().runAs(), all)
                instanceof Reading.Observed<List<Found>>(var times)
        ? times
        : List.of();
  }

  private Probe<Boolean> privacy(Change change) {
    return change
        .file()
        .map(file ->
            HostText.privacyOf(
                file.path(), checked.session(), checked.call().instance().playbook()))
        .orElseGet(() -> Probe.constant(false));
  }

  private Probe<Optional<Instant>> probe(Change change) {
    boolean isStatus = Change.PERMISSIONS.contains(change.property());
    Optional<RemotePath> path =
        change
            .file()
            .map(FileText::path)
            .or(() ->
                isStatus || change.property().equals("content") ? onlyPath() : Optional.empty());
    return path.map(found -> isStatus ? FileTimes.ofStatus(found) : FileTimes.ofContent(found))
        .orElseGet(() -> Probe.constant(Optional.empty()));
  }

  /** Returns the one path that the call changes. A file counts before the directory around it. */
  private Optional<RemotePath> onlyPath() {
    for (Findings.Type type : List.of(Findings.Type.FILE, Findings.Type.DIRECTORY)) {
      List<RemotePath> paths =
          checked.findings().paths().entrySet().stream()
              .filter(found -> found.getValue().type() == type)
              .map(found -> found.getKey())
              .filter(path ->
                  checked.call().footprint().paths().stream().anyMatch(use -> use.mayChange(path)))
              .toList();
      if (!paths.isEmpty()) {
        return Optional.of(paths.getFirst()).filter(_ -> paths.size() == 1);
      }
    }
    return Optional.empty();
  }
}
