package dev.plumb.builtin.system;

import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Sets the Linux capabilities that a program gets when it starts. */
public final class CapabilitiesModule
    implements TaskModule<CapabilitiesModule.Spec, SortedMap<String, String>>,
        Reversible<CapabilitiesModule.Spec, SortedMap<String, String>> {

  private static final Pattern CAPABILITY =
      Pattern.compile("(cap_\\w+(?:,cap_\\w+)*)[=+]+([eip]+)");

  record Spec(
      @Arg(doc = "The program.", example = "/usr/bin/dumpcap", aliases = "key") RemotePath path,
      @Arg(
              doc =
                  "The capability, or several separated by commas, and their flags: e for"
                      + " effective, i for inheritable, p for permitted.",
              example = "cap_net_raw+ep",
              aliases = "cap")
          String capability,
      @Arg(
              doc = "Whether the program has the capability.",
              example = "absent",
              defaultValue = "present")
          Presence state)
      implements StatesEffects {

    Spec {
      capability = capability.toLowerCase(Locale.ROOT);
      if (!CAPABILITY.matcher(capability).matches()) {
        throw new IllegalArgumentException(
            "must have a \"capability\" such as \"cap_net_raw+ep\", but was given \""
                + capability
                + "\"");
      }
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      if (state == Presence.PRESENT) {
        effects.gives(path, capability);
      }
    }
  }

  private static final ShellScript SET =
      ShellScript.of(CapabilitiesModule.class, "capabilities-set.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "capabilities",
        Spec.class,
        "Sets the Linux capabilities that a program gets when it starts.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(PathUse.of(PathUse.Access.ADJUSTS, spec.path()))
        .manages(
            Resource.of("file capability", spec.path() + " " + spec.capability()), spec.state());
  }

  /** The kernel clears the capabilities of a file that gets another owner. */
  @Override
  public Footprint footprint(Spec spec, SortedMap<String, String> found) {
    return footprint(spec)
        .with(
            PathUse.of(PathUse.Access.NEEDS, spec.path())
                .withPermissions(Set.of(PathUse.Permission.OWNER)));
  }

  @Override
  public Probe<SortedMap<String, String>> probe(Spec spec) {
    return Probe.output(Command.of("getcap", spec.path().value()))
        .map(out -> parse(out.replace(spec.path().value(), "")));
  }

  /** Parses {@code PATH cap_a,cap_b=ep cap_c+i}; older versions print {@code =} after the path. */
  static SortedMap<String, String> parse(String text) {
    SortedMap<String, String> flags = new TreeMap<>();
    for (String group : text.strip().split("\\s+")) {
      String[] parts = group.split("[=+]", 2);
      if (parts.length == 2 && !parts[0].isEmpty()) {
        for (String name : parts[0].split(",")) {
          flags.put(name, sorted(parts[1]));
        }
      }
    }
    return flags;
  }

  @Override
  public Plan<SortedMap<String, String>> plan(Spec spec, SortedMap<String, String> now) {
    Matcher wanted = CAPABILITY.matcher(spec.capability());
    SortedMap<String, String> after = new TreeMap<>(now);
    if (wanted.matches()) {
      for (String name : wanted.group(1).split(",")) {
        if (spec.state() == Presence.PRESENT) {
          after.put(name, sorted(wanted.group(2)));
        } else {
          after.remove(name);
        }
      }
    }
    String path = spec.path().value();
    return Plan.converge(
        "capabilities",
        now,
        after,
        new Step.Run(SET.command(after.isEmpty() ? "-r" : text(after), path)));
  }

  private static String sorted(String flags) {
    return flags.chars().sorted().mapToObj(Character::toString).collect(Collectors.joining());
  }

  private static String text(SortedMap<String, String> flags) {
    return flags.entrySet().stream()
        .map(entry -> entry.getKey() + "=" + entry.getValue())
        .collect(Collectors.joining(" "));
  }

  @Override
  public Optional<UndoScope> undoScope(
      Spec spec, SortedMap<String, String> before, SortedMap<String, String> after) {
    return Optional.of(UndoScope.of(footprint(spec)));
  }

  @Override
  public String reversal() {
    return "An undo restores its files. A prune leaves the setting.";
  }
}
