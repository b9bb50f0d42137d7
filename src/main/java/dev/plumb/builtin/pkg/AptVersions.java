package dev.plumb.builtin.pkg;

import dev.plumb.change.Change;
import dev.plumb.module.internal.ShowsVersions;
import dev.plumb.value.RemotePath;
import java.util.stream.Collectors;

/** Tells people which versions apt will install, as far as the present package lists show it. */
final class AptVersions {

  /** Sources, pins and the default release. */
  private static final RemotePath SETTINGS = RemotePath.of("/etc/apt");

  private AptVersions() {}

  static Change describe(
      AptSpec spec, AptState found, Change change, ShowsVersions.Earlier earlier) {
    AptState state = found instanceof AptState.Interrupted(AptState rest) ? rest : found;
    boolean isKnown = !earlier.mayChangeContent(SETTINGS);
    String orNewer = spec.updates() || earlier.mayRefreshLists() ? " or newer" : "";
    String after =
        switch (state.ofPackages()) {
          case AptState.Packages seen -> ofPackage(spec, seen, change, isKnown, orNewer);
          case AptState.Pending pending when isKnown && change.property().equals("packages") ->
              ofUpgrade(pending, change, orNewer);
          default -> change.after();
        };
    return after.equals(change.after())
        ? change
        : change.describedAs(change.property(), change.before(), after);
  }

  private static String ofPackage(
      AptSpec spec, AptState.Packages seen, Change change, boolean isKnown, String orNewer) {
    // apt-cache prints no native architecture.
    String name = change.property();
    String candidate =
        seen.candidates().getOrDefault(name, seen.candidates().get(name.split(":", 2)[0]));
    if (candidate == null || spec.state() == AptSpec.State.ABSENT) {
      return change.after();
    }
    if (spec.state() == AptSpec.State.LATEST
        && change.after().equals(candidate)
        && spec.packages().stream()
            .noneMatch(asked ->
                asked.name().equals(name) && asked.version().isPresent() && !asked.orNewer())) {
      return isKnown ? candidate + orNewer : "the version that apt prefers by then";
    }
    // The query for a missing package does not name the release.
    return isKnown && change.after().equals("installed") && spec.defaultRelease().isEmpty()
        ? "installed, version " + candidate + orNewer
        : change.after();
  }

  private static String ofUpgrade(AptState.Pending pending, Change change, String orNewer) {
    return pending.moves().isEmpty() || change.after().equals("removed")
        ? change.after()
        : pending.moves().stream()
            .collect(
                Collectors.joining(
                    ", ", change.after() + (orNewer.isEmpty() ? ": " : ", at least: "), ""));
  }
}
