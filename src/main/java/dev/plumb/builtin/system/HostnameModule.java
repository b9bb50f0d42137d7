package dev.plumb.builtin.system;

import dev.plumb.change.Plan;
import dev.plumb.change.Property;
import dev.plumb.host.files.TextFile;
import dev.plumb.host.net.HostNames;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ChangesFacts;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Sets the host name: that of the running kernel, and the one in /etc/hostname. */
public final class HostnameModule
    implements TaskModule<HostnameModule.Spec, HostnameModule.State>,
        ChangesFiles<HostnameModule.Spec>,
        ShowsLines<HostnameModule.Spec, HostnameModule.State> {

  private static final RemotePath FILE = RemotePath.of("/etc/hostname");

  record Spec(
      @Arg(doc = "The host name, with or without its domain.", example = "node1") String name,
      @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "systemd")
          Optional<String> use)
      implements ChangesFacts {
    Spec {
      if (name.length() > 64
          || !name.matches("(?!.*([.][.-]|-[.]))[A-Za-z0-9]([A-Za-z0-9.-]*[A-Za-z0-9])?")) {
        throw new IllegalArgumentException(
            "must have a \"name\" such as \"node1\" or \"node1.example.com\", but was given \""
                + name
                + "\"");
      }
    }

    @Override
    public Probe<Map<String, Value>> newFacts() {
      return Probe.of(
          Command.of("getent", "hosts", name),
          getent -> {
            Map<String, Value> facts = new LinkedHashMap<>();
            HostNames.facts(name, getent.out().lines().findFirst().orElse(""))
                .forEach((fact, value) -> facts.put("ansible_" + fact, Value.text(value)));
            return Reading.of(facts);
          });
    }
  }

  record State(String running, String persisted) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "hostname", Spec.class, "Sets the host name, at once and for later boots.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(ResourceUse.of(Resource.of("host name"), true).with("name", spec.name()))
        .writes(FILE);
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.combine(
        Probe.output("uname", "-n"), TextFile.probe(FILE).map(HostnameModule::name), State::new);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(ChangedPath.of(FILE));
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    return Plan.converge(
        state,
        new State(spec.name(), spec.name()),
        Property.of("running", State::running, Step.run("hostname", spec.name())),
        Property.of(
            "persisted",
            State::persisted,
            Step.Write.of(FILE, Content.utf8(spec.name() + "\n"), Optional.empty())));
  }

  @Override
  public Map<String, Value> facts(Spec spec, State state) {
    return Map.of(
        "ansible_nodename",
        Value.text(state.running()),
        "ansible_hostname",
        Value.text(state.running().split("\\.")[0]));
  }

  @Override
  public Map<String, Value> result(Spec spec, State state, List<Exec> ran) {
    return Value.object("name", spec.name(), "ansible_facts", facts(spec, state)).map();
  }

  /** The file can have comments; see hostname(5). */
  private static String name(TextFile file) {
    return file.text()
        .lines()
        .map(String::strip)
        .filter(line -> !line.isEmpty() && !line.startsWith("#"))
        .collect(Collectors.joining("\n"));
  }
}
