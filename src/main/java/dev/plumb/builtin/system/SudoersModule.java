package dev.plumb.builtin.system;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.effect.HostEffect;
import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.FilePlacement;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.TargetFile;
import dev.plumb.host.files.ValidationCommand;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.EarlierTasks;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.state.Probe;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.ModeChange;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/** Manages a rule of sudo in a separate file. */
public final class SudoersModule
    implements TaskModule<SudoersModule.Spec, TargetFile>,
        ChangesFiles<SudoersModule.Spec>,
        ShowsLines<SudoersModule.Spec, TargetFile> {

  /** When visudo checks a rule. */
  enum Validation {
    REQUIRED,
    DETECT,
    ABSENT;

    Optional<Command> command() {
      return switch (this) {
        case REQUIRED -> Optional.of(Command.of("visudo", "-cf", "%s"));
        case DETECT ->
            Optional.of(
                Command.of(
                    "sh", "-c", "! command -v visudo >/dev/null || visudo -cf \"$0\"", "%s"));
        case ABSENT -> Optional.empty();
      };
    }
  }

  record Spec(
      @Arg(doc = "The name of the file.", example = "deploy-restarts") String name,
      @Arg(doc = "The commands, with absolute paths.", example = "[/usr/bin/systemctl restart app]")
          List<String> commands,
      @Arg(doc = "The user who may run them.", example = "deploy") Optional<String> user,
      @Arg(doc = "The group whose members may run them, instead.", example = "operators")
          Optional<String> group,
      @Arg(doc = "The user that the commands run as. Default: root.", example = "app")
          Optional<String> runas,
      @Arg(doc = "The host that the rule is for.", example = "web1", defaultValue = "ALL")
          String host,
      @Arg(doc = "Whether sudo asks for no password.", defaultValue = "true") boolean nopassword,
      @Arg(doc = "Whether the environment of the user can be kept.") boolean setenv,
      @Arg(doc = "Whether the commands must not start others.") boolean noexec,
      @Arg(
              doc = "The directory of the file.",
              example = "/usr/local/etc/sudoers.d",
              defaultValue = "/etc/sudoers.d")
          RemotePath sudoersPath,
      @Arg(doc = "Whether the rule exists.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(
              doc =
                  "Whether visudo checks the rule first: required, detect for hosts that have visudo, or absent.",
              example = "detect",
              defaultValue = "required",
              ansibleDefault = "detect")
          Validation validation)
      implements StatesEffects {

    Spec {
      // sudo ignores other files.
      if (!name.matches("[^/.~\\s]+")) {
        throw new IllegalArgumentException(
            "must have a \"name\" without dots, slashes and spaces, or sudo ignores the file");
      }
      if (state == Presence.PRESENT
          && (commands.isEmpty() || user.isPresent() == group.isPresent())) {
        throw new IllegalArgumentException(
            "must have \"commands\", and either \"user\" or \"group\"");
      }
      if ((commands + host + user + group + runas).contains("\n")) {
        throw new IllegalArgumentException("must have values without line breaks");
      }
    }

    private String line() {
      return "%s %s=%s%s%s%s %s\n"
          .formatted(
              escaped(user.orElseGet(() -> "%" + group.orElse(""))),
              host,
              runas.map(other -> "(" + escaped(other) + ")").orElse(""),
              noexec ? "NOEXEC:" : "",
              nopassword ? "NOPASSWD:" : "",
              setenv ? "SETENV:" : "",
              String.join(", ", commands));
    }

    /** Escapes the spaces in a plain name. Lists, quotes and escapes are the syntax of sudoers. */
    private static String escaped(String name) {
      return name.matches("[^,:!\"\\\\]*") && name.equals(name.strip())
          ? name.replace(" ", "\\ ")
          : name;
    }

    /** A file that sudo cannot read would disable it for everybody. */
    FilePlacement placement() {
      FileOptions options =
          new FileOptions(
              sudoersPath.child(name),
              new Permissions(
                  Optional.of(ModeChange.to(new FileMode(0440))),
                  Optional.empty(),
                  Optional.empty()),
              new WriteOptions(false, false),
              validation.command().map(ValidationCommand::new),
              false,
              false);
      return new FilePlacement(
          options, new FilePlacement.FromController(Content.utf8(line()), Optional.empty()), true);
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      if (state == Presence.ABSENT) {
        effects.add(HostEffect.Kind.REMOVE, "the sudo rule " + name);
      } else if (effects.has(change -> !Change.PERMISSIONS.contains(change.property()))) {
        effects.gives(
            user.orElseGet(() -> "the group " + group.orElse("")),
            commands.equals(List.of("ALL")) ? "sudo" : "sudo for " + String.join(", ", commands));
      }
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("sudoers", Spec.class, "Manages a rule of sudo in a separate file.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return spec.placement().options().footprint(PathUse.Access.WRITES, spec.state());
  }

  @Override
  public Findings findings(Spec spec, TargetFile found) {
    return Findings.NONE.with(spec.placement().options().path(), found.finding());
  }

  @Override
  public Probe<TargetFile> probe(Spec spec) {
    return TargetFile.probe(spec.sudoersPath().child(spec.name()), false);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(spec.placement().options().target(Optional.empty()));
  }

  @Override
  public TargetFile withPrerequisites(Spec spec, TargetFile found, EarlierTasks earlier) {
    return found.withDirectory(spec.placement().options().path(), earlier);
  }

  @Override
  public Plan<TargetFile> plan(Spec spec, TargetFile found) {
    if (spec.state() == Presence.PRESENT) {
      return spec.placement().plan(found);
    }
    return found.entry() instanceof FileEntry.Present
        ? Plan.of(
            List.of(
                Change.of(
                    "rule",
                    "present",
                    "absent",
                    FileCommands.remove(spec.sudoersPath().child(spec.name()), false))),
            new TargetFile(new FileEntry.Missing(), found.folder(), Optional.empty()))
        : Plan.inSync();
  }

  @Override
  public List<Lines> lines(Spec spec, TargetFile found, Change change) {
    return spec.state() == Presence.ABSENT
        ? ShowsLines.writtenOrRemoved(change, spec.sudoersPath().child(spec.name()))
        : List.of();
  }

  /** The whole rule is the task's own. */
  @Override
  public Optional<Hints> hints(Spec spec, TargetFile found) {
    return Optional.empty();
  }
}
