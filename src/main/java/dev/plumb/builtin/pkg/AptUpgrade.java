package dev.plumb.builtin.pkg;

import dev.plumb.builtin.pkg.AptState.Pending;
import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Upgrades all packages, or removes those and the downloads that are no longer needed. */
final class AptUpgrade {

  static final List<String> AUTOCLEAN = List.of("autoclean");

  static final List<String> CLEAN = List.of("clean");

  /** How apt-get reports what it would do. */
  private static final Pattern MOVE = Pattern.compile("(?:Inst|Remv|Purg|Del) (\\S+) .*");

  /** As in {@code Inst curl [7.88.1-9] (7.88.1-10 Debian:12/stable [amd64])}. */
  private static final Pattern VERSIONS =
      Pattern.compile("(Inst|Remv|Purg) (\\S+)(?: \\[(\\S+)])?(?: \\(([^\\s)]+))?");

  // As the step, it installs missing dependencies only if an interrupted dpkg left them missing.
  private static final String SIMULATE =
      """
      # apt-get -s
      if [ "$1" = clean ]; then
        for x in /var/cache/apt/archives/*.deb; do [ ! -e "$x" ] || echo "Del ${x##*/} download"; done
        exit 0
      fi
      for x in /var/lib/dpkg/updates/[0-9]*; do :; done
      if [ "$1" != autoclean ] && { [ -e "$x" ] || grep -qs -e '^Status: .* half-installed$' -e '^Status: .* unpacked$' /var/lib/dpkg/status; }; then
        set -- --fix-broken "$@"
      fi
      exec apt-get -s -q "$@"
      """;

  private AptUpgrade() {}

  /** The tasks of apt-get for all packages; empty if the task names packages. */
  static List<List<String>> verbs(AptSpec spec) {
    List<List<String>> verbs = new ArrayList<>();
    if (spec.state() == AptSpec.State.FIXED
        || (spec.state() == AptSpec.State.BUILD_DEP && !spec.packages().isEmpty())) {
      Stream<String> verb =
          spec.state() == AptSpec.State.FIXED
              ? Stream.of("install", "--fix-broken", "--")
              : Stream.of("build-dep", "--");
      verbs.add(
          Stream.concat(verb, spec.packages().stream().map(PackageRequest::toString)).toList());
    }
    switch (spec.upgrade()) {
      case YES, TRUE, SAFE -> verbs.add(List.of("upgrade", "--with-new-pkgs"));
      case FULL, DIST -> verbs.add(List.of("dist-upgrade"));
      case NO, FALSE -> {
        if (spec.autoremove() && spec.name().isEmpty() && spec.deb().isEmpty()) {
          verbs.add(List.of("autoremove"));
        }
      }
    }
    if (spec.autoclean() && spec.name().isEmpty() && spec.deb().isEmpty()) {
      verbs.add(AUTOCLEAN);
    }
    if (spec.clean() && spec.name().isEmpty() && spec.deb().isEmpty()) {
      verbs.add(CLEAN);
    }
    return verbs;
  }

  /** Returns whether a task of apt-get only removes packages or downloads. */
  static boolean removes(List<String> verb) {
    return verb.getFirst().matches("auto.*|clean");
  }

  static Probe<AptState> probe(AptSpec spec) {
    List<Probe<Optional<Exec.Exited>>> simulations = new ArrayList<>();
    for (List<String> verb : verbs(spec)) {
      List<String> words = new ArrayList<>();
      if (spec.autoremove() && verb.getFirst().endsWith("upgrade")) {
        words.add("--auto-remove");
      }
      if (!removes(verb)) {
        words.addAll(spec.selection());
      }
      words.addAll(verb);
      simulations.add(
          Probe.of(Command.shell(SIMULATE, words.toArray(String[]::new)), AptUpgrade::parse));
    }
    return Probe.all(simulations)
        .and(
            spec.limitsListsAge() ? AptProbe.listsAge() : Probe.constant(Optional.empty()),
            (found, age) ->
                found.stream().anyMatch(Optional::isEmpty)
                    ? new AptState.NoDpkg()
                    : new Pending(
                        found.stream()
                            .flatMap(Optional::stream)
                            .flatMap(each -> packages(each).stream())
                            .distinct()
                            .toList(),
                        age,
                        found.stream()
                            .flatMap(Optional::stream)
                            .flatMap(AptUpgrade::moves)
                            .distinct()
                            .toList()));
  }

  private static Stream<String> moves(Exec.Exited simulation) {
    return simulation
        .out()
        .lines()
        .map(VERSIONS::matcher)
        .filter(Matcher::lookingAt)
        .map(move ->
            move.group(2)
                + (!move.group(1).equals("Inst")
                    ? " removed"
                    : move.group(4) == null
                        ? ""
                        : move.group(3) == null
                            ? " " + move.group(4) + " (new)"
                            : " " + move.group(3) + " to " + move.group(4)));
  }

  private static Reading<Optional<Exec.Exited>> parse(Exec.Exited simulation) {
    if (simulation.status() == 127) {
      return Reading.of(Optional.empty());
    }
    return simulation.succeeded()
        ? Reading.of(Optional.of(simulation))
        : Reading.unreadable("apt-get -s failed:\n    " + simulation.err().strip());
  }

  /** Returns the packages that a simulated apt-get would install, remove or delete. */
  static List<String> packages(Exec.Exited simulation) {
    return simulation
        .out()
        .lines()
        .map(MOVE::matcher)
        .filter(Matcher::matches)
        .map(move -> move.group(1))
        .distinct()
        .toList();
  }

  static Plan<AptState> plan(AptSpec spec, Pending found) {
    boolean old =
        spec.updates()
            && found.listsAge().map(age -> age.compareTo(spec.cacheValidTime()) > 0).orElse(true);
    if (found.packages().isEmpty()) {
      // Only current lists show whether there is something to upgrade.
      return old ? AptSteps.updateFirst(spec, true) : Plan.inSync();
    }
    List<Step> steps = new ArrayList<>();
    if (old) {
      steps.addAll(List.of(AptSteps.update(spec)));
    }
    verbs(spec).forEach(verb -> steps.add(AptSteps.all(spec, verb)));
    return Plan.of(
        List.of(
            Change.of(
                "packages",
                String.join(", ", found.packages()),
                removes(verbs(spec).getFirst())
                    ? "removed"
                    : verbs(spec).getFirst().getFirst().endsWith("upgrade")
                        ? "upgraded"
                        : "installed",
                steps.toArray(Step[]::new))),
        new Pending(List.of(), old ? Optional.of(Duration.ZERO) : found.listsAge()));
  }
}
