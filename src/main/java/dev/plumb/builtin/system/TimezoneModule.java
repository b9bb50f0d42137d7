package dev.plumb.builtin.system;

import dev.plumb.change.Plan;
import dev.plumb.change.Property;
import dev.plumb.diagnostic.Language;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.TextFile;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/** Sets the time zone of the host. */
public final class TimezoneModule
    implements TaskModule<TimezoneModule.Spec, TimezoneModule.State>,
        ChangesFiles<TimezoneModule.Spec>,
        Reversible<TimezoneModule.Spec, TimezoneModule.State>,
        ShowsLines<TimezoneModule.Spec, TimezoneModule.State> {

  private static final RemotePath LINK = RemotePath.of("/etc/localtime");
  private static final RemotePath FILE = RemotePath.of("/etc/timezone");
  private static final RemotePath ADJTIME = RemotePath.of("/etc/adjtime");
  private static final String ZONES = "/usr/share/zoneinfo/";

  private static final String QUERY =
      """
      # time zone
      [ -L /etc/localtime ] || { [ -e /etc/localtime ] && echo 'a copy'; exit 0; }
      exec readlink /etc/localtime
      """;

  enum Clock {
    LOCAL,
    UTC
  }

  record Spec(
      @Arg(doc = "The time zone.", example = "Europe/Berlin") Optional<String> name,
      @Arg(doc = "The time that the hardware clock keeps.", example = "UTC", aliases = "rtc")
          Optional<Clock> hwclock,
      Language language) {
    Spec {
      if (name.isEmpty() && hwclock.isEmpty()) {
        throw new IllegalArgumentException("must have \"name\" or \"hwclock\"");
      }
      if (name.isPresent() && !name.get().matches("[A-Za-z0-9+_-]+(/[A-Za-z0-9+_-]+)*")) {
        throw new IllegalArgumentException(
            "must have a \"name\" such as \"Europe/Berlin\", but was given \"" + name.get() + "\"");
      }
    }
  }

  /**
   * @param isKnown whether the host has the file of the requested zone
   * @param hasTimedated whether systemd runs and has timedatectl
   */
  record State(
      String running, String persisted, boolean isKnown, Clock clock, boolean hasTimedated) {}

  private record Zone(String running, String persisted, boolean isKnown) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("timezone", Spec.class, "Sets the time zone of the host.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    Footprint all = Footprint.NONE;
    if (spec.name().isPresent()) {
      all =
          all.with(ResourceUse.of(Resource.of("time zone"), true).with("name", spec.name().get()))
              .affects(LINK)
              .affects(FILE);
    }
    return spec.hwclock().isPresent() ? all.affects(ADJTIME) : all;
  }

  @Override
  public Footprint footprint(Spec spec, State found) {
    return spec.name().isPresent()
        ? footprint(spec).storedIn(LINK).storedIn(FILE)
        : footprint(spec).storedIn(ADJTIME);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    Probe<Zone> zone =
        Probe.combine(
            Probe.output(Command.shell(QUERY)).map(link -> link.replaceFirst(".*/zoneinfo/", "")),
            TextFile.probe(FILE).map(file -> file.text().strip()),
            spec.name()
                .map(name -> Probe.holds(Command.of("test", "-f", ZONES + name)))
                .orElse(Probe.constant(true)),
            Zone::new);
    return Probe.combine(
        zone,
        spec.hwclock().isPresent()
            ? TextFile.probe(ADJTIME)
                .map(
                    file -> file.text().lines().anyMatch("LOCAL"::equals) ? Clock.LOCAL : Clock.UTC)
            : Probe.constant(Clock.UTC),
        Probe.holds(
            Command.shell(
                "# timedatectl\n[ -d /run/systemd/system ] && command -v timedatectl >/dev/null || exit 1")),
        (found, clock, timedated) ->
            new State(found.running(), found.persisted(), found.isKnown(), clock, timedated));
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return spec.name().isPresent() ? List.of(ChangedPath.of(FILE)) : List.of();
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    String name = spec.name().orElse(state.running());
    if (!state.isKnown()) {
      return Plan.blocked(
          "Unknown time zone",
          "The host has no file %s. Check the name, and install the package tzdata."
              .formatted(ZONES + name));
    }
    // Ansible leaves the work to timedatectl, which makes a relative link and nothing else.
    boolean linkOnly =
        AnsibleRule.TIMEZONE_ONLY_LINK.appliesTo(spec.language()) && state.hasTimedated();
    Clock clock = spec.hwclock().orElse(state.clock());
    return Plan.converge(
        state,
        new State(
            name,
            spec.name().filter(_ -> !linkOnly).orElse(state.persisted()),
            true,
            clock,
            state.hasTimedated()),
        Property.of(
            "time zone",
            State::running,
            FileCommands.link((linkOnly ? ".." : "") + ZONES + name, LINK, false)),
        Property.of(
            "/etc/timezone",
            State::persisted,
            Step.Write.of(FILE, Content.utf8(name + "\n"), Optional.empty())),
        Property.of(
            "hardware clock",
            found -> found.clock() == Clock.LOCAL ? "local" : "UTC",
            new Step.Run(setClock(clock == Clock.LOCAL, state.hasTimedated()))));
  }

  private static Command setClock(boolean local, boolean hasTimedated) {
    return hasTimedated
        ? Command.of("timedatectl", "set-local-rtc", local ? "yes" : "no")
        : Command.of("hwclock", "--systohc", local ? "--localtime" : "--utc");
  }

  @Override
  public Optional<UndoScope> undoScope(Spec spec, State before, State after) {
    return Optional.of(UndoScope.of(footprint(spec)).completeIf(spec.hwclock().isEmpty()));
  }

  @Override
  public String reversal() {
    return "An undo restores its files. A prune leaves the setting.";
  }
}
