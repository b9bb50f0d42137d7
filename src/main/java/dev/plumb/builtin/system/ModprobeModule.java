package dev.plumb.builtin.system;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.change.Property;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.TextFile;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.DiffersFromAnsible;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Loads and unloads kernel modules, at once and for later boots. */
public final class ModprobeModule
    implements DiffersFromAnsible<ModprobeModule.Spec, ModprobeModule.State>,
        TaskModule<ModprobeModule.Spec, ModprobeModule.State>,
        ChangesFiles<ModprobeModule.Spec>,
        ShowsLines<ModprobeModule.Spec, ModprobeModule.State> {

  /** What to do with the files that load modules at boot. */
  enum Persistence {
    DISABLED,
    PRESENT,
    ABSENT
  }

  record Spec(
      @Arg(doc = "The kernel module.", example = "br_netfilter") String name,
      @Arg(doc = "Whether it is loaded.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "Parameters for loading it.", example = "numdummies=2") Optional<String> params,
      @Arg(
              doc =
                  "Whether the files in /etc/modules-load.d and /etc/modprobe.d that plumb writes"
                      + " exist, so that the module is loaded at boot. disabled leaves them alone.",
              example = "present",
              defaultValue = "disabled")
          Persistence persistent)
      implements StatesEffects {

    Spec {
      if (!name.matches("[A-Za-z0-9_][A-Za-z0-9_-]*")) {
        throw new IllegalArgumentException(
            "must have the name of a kernel module, but was given \"" + name + "\"");
      }
    }

    RemotePath loadFile() {
      return RemotePath.of("/etc/modules-load.d/" + name + ".conf");
    }

    RemotePath optionsFile() {
      return RemotePath.of("/etc/modprobe.d/" + name + ".conf");
    }

    String options() {
      return persistent == Persistence.PRESENT && params.isPresent()
          ? "options " + name + " " + params.get() + "\n"
          : "";
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "kernel module " + name);
    }
  }

  record State(boolean loaded, String atBoot, String options) {}

  // A module that is built into the kernel is always loaded.
  private static final String QUERY =
      """
      # kernel modules
      n=$(printf '%s' "$1" | tr - _)
      m=$(cat /proc/modules) || exit 2
      case "
      $m" in *"
      $n "*) exit 0 ;; esac
      b=/lib/modules/$(uname -r)/modules.builtin
      [ -e "$b" ] || exit 1
      tr - _ <"$b" | grep -q "/$n[.]ko"
      """;

  static final String OTHER_FILES =
      """
      # other files that name
      for f in "$2"/*.conf ${3:+"$3"/*.conf}; do
        [ "${f##*/}" = "$1.conf" ] || grep -lsE "^[[:space:]]*(options +$1 .*|$1[[:space:]]*(#.*)?)\\$" "$f"
      done
      exit 0
      """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "modprobe", Spec.class, "Loads and unloads kernel modules, at once and for later boots.");
  }

  @Override
  public Probe<Optional<String>> difference(Spec spec, State found) {
    if (spec.persistent() == Persistence.DISABLED) {
      return NONE;
    }
    String loads = spec.persistent() == Persistence.ABSENT ? "/etc/modules-load.d" : "";
    return Probe.output(Command.shell(OTHER_FILES, spec.name(), "/etc/modprobe.d", loads))
        .map(files -> files.lines().findFirst())
        .map(first ->
            first.map(file ->
                "%s names the module too. Ansible comments out that line; plumb edits only the files that have the module's name. Remove the line with lineinfile."
                    .formatted(file)));
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("kernel module", spec.name()), spec.state())
                .with("params", spec.params())
                .with("persistent", spec.persistent()))
        .with(PathUse.Access.EDITS, targets(spec).stream().map(ChangedPath::path));
  }

  @Override
  public Probe<State> probe(Spec spec) {
    Probe<Boolean> loaded = Probe.holds(Command.shell(QUERY, spec.name()));
    return spec.persistent() == Persistence.DISABLED
        ? loaded.map(yes -> new State(yes, "", ""))
        : Probe.combine(
            loaded,
            TextFile.probe(spec.loadFile()).map(TextFile::text),
            TextFile.probe(spec.optionsFile()).map(TextFile::text),
            State::new);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return spec.persistent() == Persistence.DISABLED
        ? List.of()
        : List.of(ChangedPath.of(spec.loadFile()), ChangedPath.of(spec.optionsFile()));
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    boolean present = spec.state() == Presence.PRESENT;
    String atBoot =
        replaced(
            state.atBoot(),
            spec.name(),
            spec.persistent() == Persistence.PRESENT ? spec.name() + "\n" : "");
    String options =
        replaced(state.options(), "options\\s+" + spec.name() + "\\s.*", spec.options());
    CommandBuilder load = new CommandBuilder("modprobe", "--", spec.name());
    spec.params()
        .ifPresent(
            params -> load.add(params.isBlank() ? new String[0] : params.strip().split("\\s+")));
    return Plan.converge(
        state,
        new State(present, atBoot, options),
        Property.of("options at boot", State::options, file(spec.optionsFile(), options)),
        Property.of("loaded at boot", State::atBoot, file(spec.loadFile(), atBoot)),
        Property.of(
            "loaded",
            State::loaded,
            present ? load.step() : Step.run("modprobe", "-r", "--", spec.name())));
  }

  private static Step file(RemotePath path, String text) {
    return text.isEmpty()
        ? FileCommands.remove(path, false)
        : Step.Write.of(path, Content.utf8(text), Optional.empty());
  }

  /** Replaces the lines that match. Others stay, such as one that blacklists the module. */
  private static String replaced(String text, String pattern, String wanted) {
    Map<Boolean, String> lines =
        text.lines()
            .collect(
                Collectors.partitioningBy(
                    line -> line.strip().matches(pattern),
                    Collectors.mapping(line -> line + "\n", Collectors.joining())));
    return wanted.equals(lines.get(true)) ? text : lines.get(false) + wanted;
  }

  @Override
  public List<Lines> lines(Spec spec, State found, Change change) {
    return switch (change.property()) {
      case "options at boot" -> ShowsLines.writtenOrRemoved(change, spec.optionsFile());
      case "loaded at boot" -> ShowsLines.writtenOrRemoved(change, spec.loadFile());
      default -> List.of();
    };
  }
}
