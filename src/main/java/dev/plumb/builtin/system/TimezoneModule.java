package dev.plumb.builtin.system;

import dev.plumb.change.Plan;
import dev.plumb.change.Property;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/** Sets the time zone of the host. */
public final class TimezoneModule
    implements TaskModule<TimezoneModule.Spec, TimezoneModule.State>,
        ChangesFiles<TimezoneModule.Spec> {

  private static final RemotePath LINK = RemotePath.of("/etc/localtime");
  private static final RemotePath FILE = RemotePath.of("/etc/timezone");
  private static final String ZONES = "/usr/share/zoneinfo/";

  private static final String QUERY =
      """
      # time zone
      [ -L /etc/localtime ] || { [ -e /etc/localtime ] && echo 'a copy'; exit 0; }
      exec readlink /etc/localtime
      """;

  record Spec(@Arg(doc = "The time zone.", example = "Europe/Berlin") String name) {
    Spec {
      if (!name.matches("[A-Za-z0-9+_-]+(/[A-Za-z0-9+_-]+)*")) {
        throw new IllegalArgumentException(
            "must have a \"name\" such as \"Europe/Berlin\", but was given \"" + name + "\"");
      }
    }
  }

  /**
   * @param isKnown whether the host has the file of the requested zone
   */
  record State(String running, String persisted, boolean isKnown) {}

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
    return Footprint.NONE
        .with(ResourceUse.of(Resource.of("time zone"), true).with("name", spec.name()))
        .affects(LINK)
        .affects(FILE);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.combine(
        Probe.output(Command.shell(QUERY)).map(link -> link.replaceFirst(".*/zoneinfo/", "")),
        TextFile.probe(FILE).map(file -> file.text().strip()),
        Probe.holds(Command.of("test", "-f", ZONES + spec.name())),
        State::new);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(ChangedPath.of(FILE));
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    if (!state.isKnown()) {
      return Plan.blocked(
          "Unknown time zone",
          "The host has no file %s. Check the name, and install the package tzdata."
              .formatted(ZONES + spec.name()));
    }
    return Plan.converge(
        state,
        new State(spec.name(), spec.name(), true),
        Property.of(
            "time zone", State::running, FileCommands.link(ZONES + spec.name(), LINK, false)),
        Property.of(
            "/etc/timezone",
            State::persisted,
            Step.Write.of(FILE, Content.utf8(spec.name() + "\n"), Optional.empty())));
  }
}
