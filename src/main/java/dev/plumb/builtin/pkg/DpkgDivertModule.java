package dev.plumb.builtin.pkg;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Keeps packages of Debian from replacing a file: they install theirs under another name. */
public final class DpkgDivertModule
    implements TaskModule<DpkgDivertModule.Spec, Optional<DpkgDivertModule.Diversion>> {

  record Spec(
      @Arg(doc = "The file.", example = "/etc/screenrc", aliases = "name") RemotePath path,
      @Arg(
              doc = "The name for the file of packages. Default: path with .distrib at the end.",
              example = "/etc/screenrc.debian")
          Optional<RemotePath> divert,
      @Arg(
              doc = "The package that still installs it at path. Default: none.",
              example = "screen",
              defaultValue = "LOCAL")
          String holder,
      @Arg(doc = "Whether to also rename an existing file.") boolean rename,
      @Arg(
              doc = "Whether to replace a diversion with another name or holder.",
              ansibleDefault = "true")
          boolean force,
      @Arg(doc = "Whether the diversion exists.", example = "absent", defaultValue = "present")
          Presence state)
      implements StatesEffects {

    Spec {
      if (!holder.matches("LOCAL|[a-z0-9][a-z0-9+.-]+")) {
        throw new IllegalArgumentException("must have the name of a package as \"holder\"");
      }
    }

    Diversion wanted() {
      return new Diversion(divert.map(RemotePath::value).orElse(path + ".distrib"), holder);
    }

    private Step run(String... action) {
      return new CommandBuilder("dpkg-divert")
          .add(rename ? "--rename" : "--no-rename")
          .add(action)
          .add(path.value())
          .step();
    }

    private Step add() {
      Diversion wanted = wanted();
      return holder.equals("LOCAL")
          ? run("--local", "--divert", wanted.to(), "--add")
          : run("--package", holder, "--divert", wanted.to(), "--add");
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the diversion of " + path);
    }
  }

  /**
   * A diversion.
   *
   * @param holder a package, or LOCAL
   */
  record Diversion(String to, String holder) {}

  private static final Pattern LINE =
      Pattern.compile("(?:(local) )?diversion of (.+) to (.+?)(?: by (\\S+))?");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "dpkg_divert",
        Spec.class,
        "Keeps packages of Debian from replacing a file: they install theirs under another name.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(Resource.of("diversion", spec.path()), spec.state())
                .with("divert", spec.divert())
                .with("holder", spec.holder()))
        .with(
            PathUse.Access.AFFECTS,
            Stream.of(spec.path(), spec.divert().orElse(RemotePath.of(spec.path() + ".distrib")))
                .filter(_ -> spec.rename()))
        .with(Footprint.Reach.OTHER_FILES);
  }

  @Override
  public Probe<Optional<Diversion>> probe(Spec spec) {
    return Probe.output(Command.of("dpkg-divert", "--list", spec.path().value()).inEnglish())
        .map(out -> parse(spec.path().value(), out));
  }

  /** The path is a pattern to dpkg-divert, so that it may list others. */
  static Optional<Diversion> parse(String path, String out) {
    return out.lines()
        .map(LINE::matcher)
        .filter(line -> line.matches() && line.group(2).equals(path))
        .map(DpkgDivertModule::diversion)
        .findFirst();
  }

  private static Diversion diversion(Matcher line) {
    return new Diversion(line.group(3), line.group(1) != null ? "LOCAL" : line.group(4));
  }

  @Override
  public Plan<Optional<Diversion>> plan(Spec spec, Optional<Diversion> found) {
    if (spec.state() == Presence.ABSENT) {
      return found.isEmpty()
          ? Plan.inSync()
          : Plan.of(
              List.of(Change.of("diversion", found.get().to(), "absent", spec.run("--remove"))),
              Optional.empty());
    }
    Optional<Diversion> wanted = Optional.of(spec.wanted());
    if (found.equals(wanted)) {
      return Plan.inSync();
    }
    if (found.isEmpty()) {
      return Plan.of(
          List.of(Change.of("diversion", "absent", spec.wanted().to(), spec.add())), wanted);
    }
    return spec.force()
        ? Plan.of(
            List.of(
                Change.of(
                    "diversion",
                    found.get().to(),
                    spec.wanted().to(),
                    spec.run("--remove"),
                    spec.add())),
            wanted)
        : Plan.failed(
            "File has another diversion",
            "%s is diverted to %s by %s. To replace that diversion, set:\n    force: true"
                .formatted(spec.path(), found.get().to(), found.get().holder()));
  }

  @Override
  public Map<String, Value> result(Spec spec, Optional<Diversion> found, List<Exec> ran) {
    return result(spec, found, found, ran);
  }

  @Override
  public Map<String, Value> result(
      Spec spec, Optional<Diversion> before, Optional<Diversion> after, List<Exec> ran) {
    List<Change> changes =
        plan(spec, before) instanceof Plan.Needed<Optional<Diversion>> needed
            ? needed.changes()
            : List.of();
    return Value.object(
            "diversion",
                Value.object(
                    "path",
                    spec.path(),
                    "divert",
                    after.map(Diversion::to),
                    "holder",
                    after.map(Diversion::holder),
                    "state",
                    after.isPresent() ? "present" : "absent"),
            "commands",
                changes.stream()
                    .flatMap(change -> change.steps().stream())
                    .map(step -> ((Step.Run) step).command())
                    .toList(),
            "messages", AptModule.output(ran).getOrDefault("stdout_lines", Value.nothing()))
        .map();
  }
}
