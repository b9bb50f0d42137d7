package dev.plumb.builtin.selinux;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/** Manages the SELinux types of network ports. */
public final class SeportModule implements TaskModule<SeportModule.Spec, Semanage> {

  /** Protocols that have ports. */
  enum Protocol {
    TCP,
    UDP,
    DCCP,
    SCTP
  }

  record Spec(
      @Arg(doc = "The ports, or ranges of them.", example = "[8081, 9000-9010]") List<String> ports,
      @Arg(doc = "Their protocol.", example = "tcp") Protocol proto,
      @Arg(doc = "Their type.", example = "http_port_t") String setype,
      @Arg(doc = "Whether the ports have the type.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "Whether the kernel reads the policy again.", defaultValue = "true")
          boolean reload,
      @Arg(doc = "Whether to change the policy also if SELinux is disabled.")
          boolean ignoreSelinuxState)
      implements StatesEffects {

    Spec {
      if (ports.isEmpty()
          || !ports.stream().allMatch(port -> port.matches("\\d{1,5}(-\\d{1,5})?"))) {
        throw new IllegalArgumentException("must have \"ports\" such as 8081 or 9000-9010");
      }
      if (!setype.matches("\\w+")) {
        throw new IllegalArgumentException(
            "must have a \"setype\" such as http_port_t, but was given \"" + setype + "\"");
      }
    }

    private String protocol() {
      return proto.name().toLowerCase(Locale.ROOT);
    }

    private Step semanage(String action, boolean withType, String port) {
      return new CommandBuilder("semanage", "port")
          .addIf(!reload, "-N")
          .add(action)
          .addIf(withType, "-t", setype)
          .add("-p", protocol(), port)
          .uninterruptedStep();
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(
          state == Presence.ABSENT, "the SELinux type of port " + String.join(", ", ports));
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("seport", Spec.class, "Manages the SELinux types of network ports.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            spec.ports().stream()
                .map(port ->
                    ResourceUse.of(
                            Resource.of("SELinux port", port + "/" + spec.proto()), spec.state())
                        .with("setype", spec.setype())))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<Semanage> probe(Spec spec) {
    return Semanage.probe("port", " " + spec.protocol() + " ");
  }

  @Override
  public Plan<Semanage> plan(Spec spec, Semanage found) {
    return found.plan(spec.ignoreSelinuxState(), records -> plan(spec, records));
  }

  private static Plan<Semanage> plan(Spec spec, Semanage.Records records) {
    Map<String, String> types = types(records.all());
    Map<String, String> own = types(records.local());
    // semanage also lists the type that a port had before it was changed.
    types.putAll(own);
    List<Change> changes = new ArrayList<>();
    for (String port : spec.ports()) {
      String now = types.getOrDefault(port, "absent");
      boolean same = now.equals(spec.setype());
      if (spec.state() == Presence.PRESENT && !same) {
        changes.add(
            Change.of(
                "port " + port,
                now,
                spec.setype(),
                spec.semanage(types.containsKey(port) ? "-m" : "-a", true, port)));
        types.put(port, spec.setype());
      } else if (spec.state() == Presence.ABSENT && same) {
        if (!own.containsKey(port)) {
          return Plan.failed(
              "Port is part of the policy",
              "The type of port %s comes with the policy, which can be changed but not removed."
                  .formatted(port));
        }
        changes.add(Change.of("port " + port, now, "absent", spec.semanage("-d", false, port)));
        types.remove(port);
      }
    }
    List<String> then =
        types.entrySet().stream()
            .map(port -> "%s %s %s".formatted(port.getValue(), spec.protocol(), port.getKey()))
            .toList();
    return Plan.of(changes, new Semanage.Records(records.enabled(), then, then));
  }

  /** Returns the type of each port or range, from lines such as "http_port_t tcp 80, 443". */
  private static Map<String, String> types(List<String> lines) {
    Map<String, String> types = new TreeMap<>();
    for (String line : lines) {
      String[] fields = line.strip().split("\\s+", 3);
      for (String port : fields[fields.length - 1].split(",\\s*")) {
        types.put(port.strip(), fields[0]);
      }
    }
    return types;
  }
}
