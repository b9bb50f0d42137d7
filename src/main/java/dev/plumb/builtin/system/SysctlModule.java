package dev.plumb.builtin.system;

import dev.plumb.change.Change;
import dev.plumb.change.FileText;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.restore.PathThings;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Manages kernel parameters: in the running kernel, and in a file for later boots. */
public final class SysctlModule
    implements TaskModule<SysctlModule.Spec, SysctlModule.State>,
        ChangesFiles<SysctlModule.Spec>,
        Reversible<SysctlModule.Spec, SysctlModule.State>,
        Restorer {

  record Spec(
      @Arg(doc = "The kernel parameter.", example = "net.ipv4.ip_forward", aliases = "key")
          SysctlKey name,
      @Arg(
              doc = "The value; true and false mean 1 and 0. Required with state present.",
              example = "'1'",
              aliases = "val")
          Optional<String> value,
      @Arg(
              doc =
                  "Whether the file must contain the parameter. With absent the running kernel"
                      + " keeps its value.",
              example = "absent",
              defaultValue = "present")
          Presence state,
      @Arg(
              doc =
                  "The file that sets the parameter when the host boots. If systemd does not read /etc/sysctl.conf, as on Debian 13, or a later file sets another value, plumb repeats the line in /etc/sysctl.d/zz-plumb-NAME, where NAME is the name of this file.",
              example = "/etc/sysctl.d/99-plumb.conf",
              defaultValue = "/etc/sysctl.conf")
          RemotePath sysctlFile,
      @Arg(
              doc =
                  "Whether to set the value in the running kernel too. Unlike Ansible, every run"
                      + " checks it, and other lines of the file are not loaded.",
              defaultValue = "true")
          boolean reload,
      @Arg(doc = "Same as reload; either is enough.") boolean sysctlSet,
      @Arg(doc = "Whether a parameter that the kernel does not have is only written to the file.")
          boolean ignoreerrors)
      implements StatesEffects {

    Spec {
      if (state == Presence.PRESENT && value.isEmpty()) {
        throw new IllegalArgumentException("needs \"value\" for state present");
      }
      if (value.filter(text -> text.contains("\n")).isPresent()) {
        throw new IllegalArgumentException("takes a value of one line");
      }
      value = value.map(Spec::asKernelPrints);
    }

    private static String asKernelPrints(String text) {
      return switch (text.strip().toLowerCase(Locale.ROOT)) {
        case "true", "yes", "on", "y", "t" -> "1";
        case "false", "no", "off", "n", "f" -> "0";
        // The kernel refuses numbers in quotes, which a shell would have removed.
        default -> SysctlKey.normalize(text.replaceFirst("^([\"'])([-\\d\\s]+)\\1$", "$2"));
      };
    }

    boolean setsRunningValue() {
      return state == Presence.PRESENT && (reload || sysctlSet);
    }

    /** Without reload, a task may well write one of several files that override each other. */
    boolean decidesBootValue() {
      return sysctlFile.value().equals("/etc/sysctl.conf")
          || (sysctlFile.value().matches("/(etc|usr/lib|usr/local/lib|lib)/sysctl\\.d/[^/]+\\.conf")
              && (reload || sysctlSet || state == Presence.ABSENT));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the setting " + name + " from " + sysctlFile);
    }
  }

  record State(RunningValue running, TextFile file, SysctlAtBoot boot) {}

  /** The value in the running kernel. */
  sealed interface RunningValue {
    record NotRequested() implements RunningValue {}

    /** The kernel has no such parameter; perhaps the kernel module that adds it is not loaded. */
    record NoSuchSetting() implements RunningValue {}

    /** A value with single spaces. */
    record Present(String text) implements RunningValue {}
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "sysctl",
        Spec.class,
        "Manages kernel parameters: in the running kernel, and in a file for later boots.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("kernel parameter", spec.name()), spec.state())
                .with("value", spec.value()))
        .edits(spec.sysctlFile())
        .edits(SysctlAtBoot.dropIn(spec.sysctlFile()));
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.combine(
        spec.setsRunningValue()
            ? probeRunning(spec.name())
            : Probe.<RunningValue>constant(new RunningValue.NotRequested()),
        TextFile.probe(spec.sysctlFile()),
        spec.decidesBootValue()
            ? SysctlAtBoot.probe(spec.sysctlFile())
            : Probe.constant(SysctlAtBoot.IRRELEVANT),
        State::new);
  }

  static Reading<RunningValue> parse(Exec.Exited cat) {
    if (cat.succeeded()) {
      return Reading.of(new RunningValue.Present(SysctlKey.normalize(cat.out())));
    }
    String error = cat.err().strip();
    return FileErrors.failedWith(cat, FileErrors.NO_ENTRY)
        ? Reading.of(new RunningValue.NoSuchSetting())
        : Reading.unreadable("The kernel parameter could not be read: " + error);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(ChangedPath.of(spec.sysctlFile()));
  }

  @Override
  public Plan<State> plan(Spec spec, State found) {
    if (found.running() instanceof RunningValue.NoSuchSetting && !spec.ignoreerrors()) {
      return Plan.blocked(
          "No such kernel parameter",
          """
          The running kernel has no parameter %s. If a kernel module adds it, load that module in \
          an earlier task. To only write it to %s, add:
              ignoreerrors: true\
          """
              .formatted(spec.name(), spec.sysctlFile()));
    }
    List<Change> changes = new ArrayList<>();
    RunningValue running = found.running();
    String value = spec.value().orElse("");
    if (running instanceof RunningValue.Present(String now)
        && !SysctlKey.decimal(now).equals(SysctlKey.decimal(value))) {
      changes.add(
          Change.of("value", now, value, Step.run("sysctl", "-w", spec.name() + "=" + value)));
      running = new RunningValue.Present(value);
    }
    TextFile file = found.file();
    SysctlAtBoot boot = found.boot();
    List<String> persisted = values(spec, file);
    // When the host boots the last line wins, but a second one is one too many.
    if (!persisted.equals(wanted(spec))) {
      String before = persisted.isEmpty() ? "absent" : String.join(", then ", persisted);
      changes.add(write(spec, "persisted", before, spec.sysctlFile(), file, List.of()));
      file = new TextFile.Present(edit(spec, file.content()));
      boot = boot.with(spec.sysctlFile(), true, file.content());
    }
    return planBoot(spec, changes, new State(running, file, boot));
  }

  /** Adds what is needed for the host to boot with the value, once the task's file has it. */
  private static Plan<State> planBoot(Spec spec, List<Change> changes, State state) {
    SysctlAtBoot boot = state.boot();
    if (!boot.applies()) {
      return Plan.of(changes, state);
    }
    RemotePath path = SysctlAtBoot.dropIn(spec.sysctlFile());
    TextFile dropIn = boot.text(path);
    List<String> repeated = values(spec, dropIn);
    if ((repeated.isEmpty() || repeated.equals(wanted(spec)))
        && !bootsWithAnotherValue(spec, boot)) {
      return Plan.of(changes, state);
    }
    SysctlAtBoot after = boot.with(path, false, edit(spec, dropIn.content()));
    if (bootsWithAnotherValue(spec, after)) {
      return Plan.blocked(
          "Kernel parameter is overridden",
          "When the host boots, %s is %s. Remove that line, or name that file as sysctl_file."
              .formatted(spec.name(), atBoot(spec, after)));
    }
    List<Step> first =
        boot.files().stream().anyMatch(file -> file.path().parent().equals(path.parent()))
            ? List.of()
            : List.of(FileCommands.makeFolder(path.parent(), Permissions.NONE, Optional.empty()));
    changes.add(write(spec, "at boot", atBoot(spec, boot), path, dropIn, first));
    return Plan.of(changes, new State(state.running(), state.file(), after));
  }

  private static boolean bootsWithAnotherValue(Spec spec, SysctlAtBoot boot) {
    return spec.state() == Presence.PRESENT
        && !boot.setting(spec.name())
            .map(setting -> SysctlKey.decimal(setting.value()))
            .equals(spec.value().map(SysctlKey::decimal));
  }

  private static String atBoot(Spec spec, SysctlAtBoot boot) {
    return boot.setting(spec.name())
        .map(setting -> setting.value() + " from " + setting.file())
        .orElse("not set");
  }

  private static List<String> values(Spec spec, TextFile file) {
    return file.content().lines().stream()
        .flatMap(line -> spec.name().valueIn(line).stream())
        .toList();
  }

  private static List<String> wanted(Spec spec) {
    return spec.state() == Presence.PRESENT ? spec.value().stream().toList() : List.of();
  }

  private static Change write(
      Spec spec, String property, String now, RemotePath path, TextFile file, List<Step> first) {
    Content content = new Content.Inline(edit(spec, file.content()));
    Optional<Content> before =
        file instanceof TextFile.Present(Bytes bytes)
            ? Optional.of(new Content.Inline(bytes))
            : Optional.empty();
    List<Step> steps = new ArrayList<>(first);
    steps.add(Step.Write.edited(path, before, content));
    return Change.of(
            property,
            now,
            wanted(spec).stream().findFirst().orElse("absent"),
            steps.toArray(Step[]::new))
        .withFileText(new FileText(path, before, content));
  }

  /** The file with one line for the parameter, in place of the first one, or without any. */
  private static Bytes edit(Spec spec, Bytes text) {
    List<String> lines = new ArrayList<>();
    Optional<String> line =
        spec.state() == Presence.PRESENT
            ? spec.value().map(value -> Bytes.line(spec.name() + "=" + value))
            : Optional.empty();
    for (String old : text.lines()) {
      if (spec.name().valueIn(old).isEmpty()) {
        lines.add(old);
      } else if (line.isPresent() && !lines.contains(line.get())) {
        lines.add(line.get());
      }
    }
    if (line.isPresent() && !lines.contains(line.get())) {
      lines.add(line.get());
    }
    return Bytes.ofLines(lines);
  }

  @Override
  public List<Thing> things(Spec spec, State found) {
    List<Thing> things = new ArrayList<>();
    Map<RemotePath, TextFile> files = new TreeMap<>(Map.of(spec.sysctlFile(), found.file()));
    if (found.boot().applies()) {
      files.computeIfAbsent(SysctlAtBoot.dropIn(spec.sysctlFile()), found.boot()::text);
    }
    files.forEach((path, text) -> {
      things.add(PathThings.of(path, text));
      things.add(
          Thing.line(
              path,
              setting(spec, text)
                  .filter(_ -> values(spec, text).equals(wanted(spec)))
                  .orElse(spec.name() + "=" + spec.value().orElse("")),
              text.text()));
    });
    return things;
  }

  private static Optional<String> setting(Spec spec, TextFile file) {
    return file.text().lines().filter(line -> spec.name().valueIn(line).isPresent()).findFirst();
  }

  @Override
  public Optional<Thing> replaced(Spec spec, State found) {
    return setting(spec, found.file())
        .map(line -> Thing.line(spec.sysctlFile(), line, found.file().text()));
  }

  @Override
  public Optional<UndoScope> undoScope(Spec spec, State before, State after) {
    return Optional.of(
        UndoScope.of(footprint(spec))
            .and(thing(spec.name(), before.running()), thing(spec.name(), after.running())));
  }

  private Thing thing(SysctlKey key, RunningValue running) {
    return Thing.named(name(), "kernel parameter", key, true)
        .with(running instanceof RunningValue.Present(String text) ? text : Thing.UNKNOWN);
  }

  @Override
  public Probe<Restorer.Found> restore(Thing left, Thing desired) {
    SysctlKey key = SysctlKey.of(left.name());
    return probeRunning(key)
        .map(running -> thing(key, running))
        .map(now ->
            Restorer.Found.of(
                now,
                desired,
                Change.of(
                    "value",
                    now.value(),
                    desired.value(),
                    Step.run("sysctl", "-w", key + "=" + desired.value()))));
  }

  private static Probe<RunningValue> probeRunning(SysctlKey key) {
    return Probe.of(
        Command.of("cat", "--", "/proc/sys/" + key.path()).inEnglish(), SysctlModule::parse);
  }

  @Override
  public String reversal() {
    return "An undo restores the file and the value. A prune removes the line and leaves the running value.";
  }
}
