package dev.plumb.builtin.pkg;

import static java.util.stream.Collectors.joining;

import dev.plumb.builtin.pkg.AptState.Removal;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Queries dpkg, and apt only for what dpkg does not know. */
final class AptProbe {

  private static final ShellScript QUERY = ShellScript.of(AptProbe.class, "apt-probe-query.sh");

  private static final String QUERY_TO_REMOVE =
      QUERY.text().replace("SEARCH", ":").replace("VIRTUAL", ":").replace("AUTOMATIC", "false");

  /** Also searches the package lists for what is to be installed, or for what provides it. */
  private static final String QUERY_TO_INSTALL =
      """
      search() {
        command -v apt-cache >/dev/null || return 0
        # What is wrong then, apt-get reports when it installs the package.
        answer=$(apt-cache policy -- "$package" 2>/dev/null) || return 0
        if [ -z "$answer" ]; then record="ux $tab"
        elif [ "$answer" != "${answer#*Candidate: (none)}" ]; then
          answer=$(apt-cache showpkg -- "$package" | sed '1,/^Reverse Provides/d')
          [ -z "$answer" ] || record="uv $tab"
        elif [ "${answer%%:*}" = "$package" ]; then
          answer=${answer#*Candidate: }
          record="un $tab${answer%%"$nl"*}"
        fi
      }
      """
          + QUERY.text().replace("SEARCH", "search").replace("AUTOMATIC", "is_automatic");

  /** Ansible installs a real package even if an installed one provides its name. */
  private static final String HAS_NO_CANDIDATE =
      "! apt-cache policy -- \"$package\" 2>/dev/null | grep -q 'Candidate: [0-9]'";

  /** Without lists, only the update of the task will show whether a package is real. */
  private static final String HAS_LISTS = "ls /var/lib/apt/lists/*_Packages* >/dev/null 2>&1";

  /**
   * apt-get installs a package for all architectures under these names too; dpkg does not find it.
   */
  private static final String ANY_ARCHITECTURE =
      """
      case ${1#*:} in
        any | all | native) set -- "${1%:*}" ;;
        *) [ "$(dpkg-query --show --showformat='${Architecture}' -- "${1%:*}" 2>/dev/null)" != all ] || set -- "${1%:*}" ;;
      esac
      """;

  private static final String LACKS_LISTS =
      """
      # apt sources without lists
      set -- /var/lib/apt/lists/*_Packages*
      [ -e "$1" ] || [ -z "$(apt-get indextargets --no-release-info 2>/dev/null)" ] || echo yes
      """;

  private static final ShellScript AGE = ShellScript.of(AptProbe.class, "apt-probe-age.sh");

  /** Simulates the removal of those of the packages that are installed. */
  private static final String REMOVAL =
      """
      verb=$1 option=$2
      shift 2
      names=$(dpkg-query --show --showformat='${binary:Package}/${db:Status-Abbrev}\\n' -- "$@" 2>/dev/null | sed -n 's,/.i.*,,p')
      [ -z "$names" ] || apt-get -s -q -y "$verb" $option -- $names
      """;

  private static final ShellScript INTERRUPTED =
      ShellScript.of(AptProbe.class, "apt-probe-interrupted.sh");

  private AptProbe() {}

  /** Returns whether the last run of dpkg ended before it was complete. */
  static Probe<Boolean> interrupted() {
    return Probe.of(
        INTERRUPTED.command(),
        ended ->
            ended.succeeded()
                ? Reading.of(ended.out().equals("interrupted\n"))
                : Reading.unreadable(
                    "The journal of dpkg could not be read: " + ended.err().strip()));
  }

  /** Returns whether the host has sources, but none of their lists. */
  static Probe<Boolean> lacksLists() {
    return Probe.output(Command.shell(LACKS_LISTS)).map(answer -> !answer.isBlank());
  }

  /** Returns the age of the package lists, if there are any. */
  static Probe<Optional<Duration>> listsAge() {
    return Probe.of(AGE.command(), AptProbe::age);
  }

  static Probe<AptState> of(AptSpec spec) {
    List<PackageRequest> asked = spec.packages();
    String query =
        spec.state() == AptSpec.State.ABSENT
            ? QUERY_TO_REMOVE
            : QUERY_TO_INSTALL.replace("VIRTUAL", isVirtual(spec));
    Probe<List<Optional<Answer>>> packages =
        Probe.all(
            asked.stream()
                .map(one ->
                    one.isPattern()
                        ? matching(one, spec.state() != AptSpec.State.ABSENT)
                            .map(found -> found.map(states -> new Answer(states, false, Map.of())))
                        : state(one, query, !spec.onlyUpgrade()))
                .toList());
    Probe<Map<String, String>> candidates =
        (spec.state() == AptSpec.State.LATEST && !asked.isEmpty())
                || asked.stream().anyMatch(PackageRequest::orNewer)
            ? Probe.of(policy(asked, spec.defaultRelease()), AptProbe::candidates)
            : Probe.constant(Map.of());
    Probe<Optional<Duration>> age =
        spec.limitsListsAge() || spec.comparesLists()
            ? listsAge()
            : Probe.constant(Optional.empty());
    return Probe.combine(packages, candidates, age, removal(spec), AptProbe::seen);
  }

  /** Returns the shell condition on which a provider stands in for a package. */
  private static String isVirtual(AptSpec spec) {
    if (!AnsibleRule.APT_PREFERS_REAL_PACKAGE.appliesTo(spec.language())) {
      return ":";
    }
    return spec.updates() || spec.fetchesMissingLists()
        ? HAS_LISTS + " && " + HAS_NO_CANDIDATE
        : HAS_NO_CANDIDATE;
  }

  private static Probe<Removal> removal(AptSpec spec) {
    if (spec.state() != AptSpec.State.ABSENT || spec.packages().isEmpty()) {
      return Probe.constant(Removal.ALONE);
    }
    List<String> args =
        new ArrayList<>(
            List.of(spec.purge() ? "purge" : "remove", spec.autoremove() ? "--auto-remove" : "-q"));
    spec.packages().forEach(one -> args.add(one.name()));
    return Probe.of(
        Command.shell(REMOVAL, args.toArray(String[]::new)),
        ended -> removal(ended, spec.packages()));
  }

  private static Reading<Removal> removal(Exec.Exited simulation, List<PackageRequest> requests) {
    String errors =
        simulation.err().lines().filter(line -> line.startsWith("E: ")).collect(joining("\n"));
    return simulation.succeeded() || !errors.isEmpty()
        ? Reading.of(
            new Removal(
                AptUpgrade.packages(simulation).stream()
                    .filter(one -> requests.stream().noneMatch(asked -> asked.acceptsName(one)))
                    .toList(),
                errors))
        : Reading.unreadable("apt-get -s failed:\n    " + simulation.err().strip());
  }

  private static Command policy(List<PackageRequest> asked, Optional<String> release) {
    List<String> words =
        new ArrayList<>(
            new CommandBuilder("apt-cache", "policy")
                .option("-t", release)
                .add("--")
                .build()
                .words());
    asked.forEach(p -> words.add(p.name()));
    return Command.of(words);
  }

  /**
   * @param isAutomatic whether they are declared, but marked as dependencies of others
   * @param offers the versions in which apt would install those that are missing
   */
  private record Answer(
      Map<String, PackageState> states, boolean isAutomatic, Map<String, String> offers) {}

  private static Probe<Optional<Answer>> state(
      PackageRequest asked, String query, boolean isDeclared) {
    List<String> prefix = List.of("/bin/sh", "-c", query, "sh");
    // Two architectures of one package are indistinguishable in one query.
    Command question =
        asked.name().contains(":")
            ? Command.shell(ANY_ARCHITECTURE + query, asked.name())
            : Command.ofMergeable(prefix, asked.name());
    return Probe.of(
        question,
        ended ->
            ended.status() == 127
                ? Reading.of(Optional.empty())
                : PackageState.parse(ended)
                    .map(state ->
                        Optional.of(
                            new Answer(
                                Map.of(asked.name(), state),
                                isDeclared && ended.out().startsWith("a"),
                                offer(asked, ended)))));
  }

  private static Map<String, String> offer(PackageRequest asked, Exec.Exited answer) {
    String[] fields = answer.out().split("\t", -1);
    return fields[0].equals("un ") && fields[1].matches("\\d\\S*") && !asked.name().contains(":")
        ? Map.of(asked.name(), fields[1])
        : Map.of();
  }

  /** The packages that a pattern stands for: installed ones, and those that apt could install. */
  private static Probe<Optional<Map<String, PackageState>>> matching(
      PackageRequest pattern, boolean installs) {
    Probe<Optional<Map<String, PackageState>>> known =
        Probe.of(
            Command.of(
                "dpkg-query",
                "--show",
                "--showformat=${db:Status-Abbrev}\t${Version}\t${Package}\n",
                "--",
                pattern.name()),
            ended -> {
              boolean none = ended.err().startsWith("dpkg-query: no packages found matching");
              return ended.status() == 127
                  ? Reading.of(Optional.empty())
                  : ended.succeeded() || none
                      ? Reading.of(Optional.of(states(ended.out())))
                      : Reading.unreadable("dpkg-query failed:\n    " + ended.err().strip());
            });
    return installs
        ? known.and(
            Probe.of(policy(List.of(pattern), Optional.empty()), AptProbe::candidates),
            (states, offers) -> states.map(found -> withOffers(found, offers)))
        : known;
  }

  private static Map<String, PackageState> states(String lines) {
    Map<String, PackageState> states = new HashMap<>();
    for (String line : lines.lines().toList()) {
      String[] fields = line.split("\t", 3);
      PackageState state = PackageState.state(fields[0], fields[1]);
      if (!(state instanceof PackageState.NotInstalled)) {
        states.put(fields[2], state);
      }
    }
    return states;
  }

  private static Map<String, PackageState> withOffers(
      Map<String, PackageState> installed, Map<String, String> offers) {
    Map<String, PackageState> all = new HashMap<>(installed);
    offers.keySet().stream()
        // Packages of other architectures.
        .filter(name -> !name.contains(":"))
        .forEach(name -> all.putIfAbsent(name, new PackageState.NotInstalled()));
    return all;
  }

  private static AptState seen(
      List<Optional<Answer>> states,
      Map<String, String> offers,
      Optional<Duration> listsAge,
      Removal removal) {
    Map<String, PackageState> packages = new HashMap<>();
    List<String> automatic = new ArrayList<>();
    Map<String, String> candidates = new HashMap<>(offers);
    for (Optional<Answer> some : states) {
      if (some.isEmpty()) {
        return new AptState.NoDpkg();
      }
      packages.putAll(some.get().states());
      some.get().offers().forEach(candidates::putIfAbsent);
      if (some.get().isAutomatic()) {
        automatic.addAll(some.get().states().keySet());
      }
    }
    return new AptState.Packages(packages, candidates, listsAge, removal, automatic);
  }

  /** Parses the output of {@code apt-cache policy}. */
  static Reading<Map<String, String>> candidates(Exec.Exited ended) {
    if (ended.status() == 127) {
      return Reading.of(Map.of());
    }
    if (!ended.succeeded()) {
      return Reading.unreadable("apt-cache failed:\n    " + ended.err().strip());
    }
    Map<String, String> candidates = new HashMap<>();
    String name = "";
    for (String line : ended.out().lines().toList()) {
      if (!line.startsWith(" ") && line.endsWith(":")) {
        name = line.substring(0, line.length() - 1);
      } else if (line.startsWith("  Candidate: ") && !line.endsWith(": (none)")) {
        candidates.put(name, line.substring("  Candidate: ".length()));
      }
    }
    return Reading.of(candidates);
  }

  /** The age of the newer one; 0 if the clock was set back. */
  private static Reading<Optional<Duration>> age(Exec.Exited ended) {
    if (!ended.succeeded()) {
      return Reading.unreadable(
          "The age of apt's package lists could not be read: " + ended.err().strip());
    }
    return Reading.of(
        ended
            .out()
            .lines()
            .filter(line -> line.matches("-?\\d+"))
            .map(line -> Duration.ofSeconds(Math.max(0, Long.parseLong(line))))
            .min(Duration::compareTo));
  }
}
