package dev.plumb.tool.savedplan;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.process.ProcessEnvironment;
import dev.plumb.process.RefusedException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The plans that people have read, such as those of merged pull requests. */
final class ReviewedPlans {

  private final Set<String> approved = new HashSet<>();
  private final ShownReleases releases = new ShownReleases();
  private final Set<String> otherVersions = new TreeSet<>();

  /** Reads the plans below a directory. */
  ReviewedPlans(Path directory, ProcessEnvironment environment) {
    for (Path file : files(directory)) {
      try {
        PlanFile plan =
            PlanFile.readVerified(file, Optional.empty(), environment)
                .warnIfNewer(file, environment);
        approved.addAll(plan.declarations().keySet());
        releases.add(plan);
        if (!plan.isOfThisVersion()) {
          otherVersions.add(plan.version());
        }
      } catch (RefusedException | BadInputException e) {
        String why =
            e instanceof RefusedException refused
                    && refused.reason().summary().equals(PlanFile.OTHER_VERSION)
                ? "a newer plumb has made it. Upgrade plumb"
                : "it is no plan that this key has signed";
        environment.printProblems(
            List.of(
                Diagnostic.warning(
                    "Plan not verified",
                    Place.NONE,
                    "%s does not count as reviewed: %s.".formatted(file, why))));
      }
    }
  }

  /** Refuses a check with changes that no plan has. */
  void requireAll(PlanRecorder now) {
    Map<String, String> open = now.approvals();
    open.keySet().removeAll(approved);
    Stream<String> moved =
        now.results().values().stream()
            .map(PlanRecorder.Result::reported)
            .filter(each ->
                ShownReleases.previews(each) && !open.containsValue(PlanRecorder.name(each)))
            .flatMap(releases::others);
    List<String> lacking =
        Stream.concat(open.values().stream(), moved).distinct().sorted().toList();
    if (!lacking.isEmpty()) {
      throw PlanRefusals.unreviewed(lacking, otherVersions);
    }
  }

  private static List<Path> files(Path directory) {
    if (!Files.exists(directory)) {
      return List.of();
    }
    try (Stream<Path> all = Files.walk(directory)) {
      return all.filter(Files::isRegularFile).sorted().toList();
    } catch (IOException | UncheckedIOException e) {
      throw new BadInputException(
          "Plan not readable",
          "The reviewed plans in %s cannot be read: %s.".formatted(directory, e.getMessage()));
    }
  }
}
