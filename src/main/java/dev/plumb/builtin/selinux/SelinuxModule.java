package dev.plumb.builtin.selinux;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Sets the mode and the policy of SELinux. */
public final class SelinuxModule
    implements TaskModule<SelinuxModule.Spec, SelinuxModule.Found>,
        ChangesFiles<SelinuxModule.Spec>,
        ShowsLines<SelinuxModule.Spec, SelinuxModule.Found> {

  /** The mode of SELinux. */
  enum Mode {
    ENFORCING,
    PERMISSIVE,
    DISABLED;

    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  record Spec(
      @Arg(doc = "The mode.", example = "permissive") Mode state,
      @Arg(doc = "The policy. Required unless the mode is disabled.", example = "targeted")
          Optional<String> policy,
      @Arg(
              doc = "The file with the mode for the next boot.",
              example = "/etc/selinux/config",
              defaultValue = "/etc/selinux/config",
              aliases = {"conf", "file"})
          RemotePath configfile)
      implements StatesEffects {

    Spec {
      if (policy.isEmpty() && state != Mode.DISABLED) {
        throw new IllegalArgumentException("must have a \"policy\" unless the state is disabled");
      }
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.addIf(
          state != Mode.ENFORCING
              && effects.has(change -> change.before().equalsIgnoreCase("enforcing")),
          HostEffect.Kind.DISABLE,
          "SELinux");
    }
  }

  /**
   * What is set.
   *
   * @param running the word that getenforce prints
   * @param hasPolicy whether the policy of the task, if any, is installed
   */
  record Found(String running, TextFile file, boolean hasPolicy) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "selinux",
        Spec.class,
        "Sets the mode and the policy of SELinux. Enabling and disabling it needs a reboot.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("SELinux mode"), true)
                .with("state", spec.state())
                .with("policy", spec.policy()))
        .edits(spec.configfile())
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return Probe.combine(
        Probe.output(Command.of("getenforce")).map(word -> word.toLowerCase(Locale.ROOT)),
        TextFile.probe(spec.configfile()),
        spec.policy()
            .map(name -> FileEntry.exists(RemotePath.of("/etc/selinux/" + name + "/policy")))
            .orElse(Probe.constant(true)),
        Found::new);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(ChangedPath.of(spec.configfile()));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    if (!(found.file() instanceof TextFile.Present)) {
      return Plan.blocked(
          "No configuration of SELinux",
          "There is no file %s on the host. Install a policy first.".formatted(spec.configfile()));
    }
    if (!found.hasPolicy() && spec.state() != Mode.DISABLED) {
      return Plan.blocked(
          "Policy is not installed",
          "The host would not boot with the policy %s. Install it first."
              .formatted(spec.policy().orElseThrow()));
    }
    String before = found.file().text();
    String after = set(before, "SELINUX", spec.state().word());
    after = spec.policy().isPresent() ? set(after, "SELINUXTYPE", spec.policy().get()) : after;
    List<Change> changes = new ArrayList<>();
    if (!after.equals(before)) {
      changes.add(
          Change.of(
              "mode at boot",
              value(before),
              value(after),
              Step.Write.edited(
                  spec.configfile(), Optional.of(Content.utf8(before)), Content.utf8(after))));
    }
    // A disabled SELinux starts only at boot, and an enabled one ends there; until then it permits.
    String wanted = spec.state() == Mode.DISABLED ? "permissive" : spec.state().word();
    boolean switches = !found.running().equals("disabled") && !found.running().equals(wanted);
    if (switches) {
      changes.add(
          Change.of(
              "mode",
              found.running(),
              wanted,
              Step.run("setenforce", wanted.equals("enforcing") ? "1" : "0")));
    }
    return Plan.of(
        changes,
        new Found(
            switches ? wanted : found.running(),
            new TextFile.Present(((Content.Inline) Content.utf8(after)).bytes()),
            found.hasPolicy()));
  }

  private static String set(String text, String key, String value) {
    String line = key + "=" + value;
    String changed = text.replaceAll("(?m)^" + key + "=.*$", line);
    return changed.equals(text) && !text.matches("(?s)(.*\n)?" + key + "=.*")
        ? (text.isEmpty() || text.endsWith("\n") ? text : text + "\n") + line + "\n"
        : changed;
  }

  private static String value(String text) {
    return text.lines()
        .filter(line -> line.startsWith("SELINUX"))
        .map(line -> line.substring(line.indexOf('=') + 1).strip())
        .reduce((a, b) -> a + " " + b)
        .orElse("none");
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return Map.of(
        "reboot_required",
        Value.bool(found.running().equals("disabled") != (spec.state() == Mode.DISABLED)));
  }
}
