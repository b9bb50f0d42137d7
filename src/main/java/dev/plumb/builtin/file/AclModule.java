package dev.plumb.builtin.file;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Unsupported;
import dev.plumb.effect.HostEffect;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.FileProblems;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Manages an entry in the access control list of a file. */
public final class AclModule implements TaskModule<AclModule.Spec, AclModule.Found> {

  /** The subject of an entry. */
  enum EntryType {
    USER,
    GROUP,
    MASK,
    OTHER
  }

  enum Mask {
    DEFAULT,
    MASK,
    NO_MASK
  }

  enum State {
    PRESENT,
    ABSENT,
    QUERY
  }

  record Spec(
      @Arg(doc = "The file or directory.", example = "/srv/data", aliases = "name") RemotePath path,
      @Arg(doc = "The subject of the entry.", example = "user") Optional<EntryType> etype,
      @Arg(doc = "The name of the user or group.", example = "joe", defaultValue = " ")
          String entity,
      @Arg(doc = "What is allowed: r, w, x, and X for directories.", example = "rwX")
          Optional<String> permissions,
      @Arg(doc = "The whole entry, instead of its parts.", example = "user:joe:rw")
          Optional<String> entry,
      @Arg(
              doc = "Whether the entry exists; query only reads the list.",
              example = "absent",
              defaultValue = "query")
          State state,
      @Arg(
              doc = "Whether the entry is the default for new files in the directory.",
              aliases = "default")
          boolean isDefault,
      @Arg(doc = "Whether it applies to all files below the directory, too.", aliases = "recurse")
          boolean recursive,
      @Arg(doc = "Whether symbolic links are followed.", defaultValue = "true") boolean follow,
      @Arg(
              doc =
                  "Whether the mask is calculated again: default does so unless the entry is the mask.",
              example = "no_mask",
              defaultValue = "default")
          Mask recalculateMask,
      @Arg(doc = "Must be false: the module manages POSIX lists.", example = "false")
          boolean useNfsv4Acls)
      implements StatesEffects {

    Spec {
      if (useNfsv4Acls) {
        throw Unsupported.limit("\"use_nfsv4_acls\"; run nfs4_setfacl with command");
      }
      if (state == State.QUERY && recursive) {
        throw new IllegalArgumentException("must not have \"recursive\" with the state query");
      }
      if (state != State.QUERY && etype.isEmpty() == entry.isEmpty()) {
        throw new IllegalArgumentException("must have either \"etype\" or \"entry\"");
      }
      if (state == State.PRESENT && etype.isPresent() && permissions.isEmpty()) {
        throw new IllegalArgumentException("must have \"permissions\"");
      }
    }

    /** The entry as setfacl reads it; without permissions to remove it. */
    String text() {
      String parts =
          entry.orElseGet(() ->
              etype.orElseThrow().name().toLowerCase(Locale.ROOT)
                  + ":"
                  + entity.strip()
                  + ":"
                  + permissions.orElse(""));
      String whole = isDefault && !parts.startsWith("d") ? "default:" + parts : parts;
      return state == State.ABSENT ? whole.replaceFirst("(:[^:]*):[rwxX0-7-]*$", "$1") : whole;
    }

    private String action() {
      return state == State.ABSENT ? "--remove" : "--modify";
    }

    private Optional<String> maskOption() {
      return switch (recalculateMask) {
        case DEFAULT -> Optional.empty();
        case MASK -> Optional.of("--mask");
        case NO_MASK -> Optional.of("--no-mask");
      };
    }

    Command test() {
      return new CommandBuilder("setfacl", "--test")
          .addIf(recursive, "--recursive")
          .addIf(!follow, "--physical")
          .add(maskOption().stream().toArray(String[]::new))
          .add(action(), text(), "--", path.value())
          .build();
    }

    Command setfacl() {
      return SET.command(action(), text(), path.value())
          .withEnvironment(
              Map.of(
                  "PLUMB_MASK",
                  maskOption().orElse(""),
                  "PLUMB_FOLLOW",
                  follow ? "yes" : "",
                  "PLUMB_RECURSE",
                  recursive ? "yes" : ""));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.addIf(state == State.PRESENT, HostEffect.Kind.GRANT, text() + " on " + path);
      effects.removesIf(state == State.ABSENT, "the ACL entry " + text() + " of " + path);
    }
  }

  private static final ShellScript SET = ShellScript.of(AclModule.class, "acl-set.sh");

  /**
   * The access control list.
   *
   * @param entries of the path itself; empty if it does not exist
   * @param asWanted whether setfacl would change nothing
   */
  record Found(Optional<List<String>> entries, boolean asWanted) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "acl", Spec.class, "Manages an entry in the access control list of a file.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE.with(
        PathUse.of(
                spec.state() == State.QUERY ? PathUse.Access.NEEDS : PathUse.Access.ADJUSTS,
                spec.path())
            .withTree(spec.recursive()));
  }

  /** The mode's bits for the group are the mask of the entries. */
  @Override
  public Footprint footprint(Spec spec, Found found) {
    return Footprint.NONE.with(
        footprint(spec)
            .paths()
            .getFirst()
            .withPermissions(Set.of(PathUse.Permission.PART_OF_MODE)));
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    Probe<Optional<List<String>>> entries =
        lines(
            Command.of("getfacl", "--absolute-names", "--omit-header", "--", spec.path().value()));
    return spec.state() == State.QUERY
        ? entries.map(list -> new Found(list, true))
        : entries.and(
            lines(spec.test()),
            (list, test) ->
                new Found(
                    list,
                    // A star means that the list, or the default list, stays.
                    test.orElse(List.of()).stream().allMatch(line -> line.endsWith("*,*"))));
  }

  /** Returns what the program prints, or nothing if the path does not exist. */
  private static Probe<Optional<List<String>>> lines(Command question) {
    return Probe.of(
        question,
        answer ->
            FileErrors.isMissing(answer)
                ? Reading.of(Optional.empty())
                : answer.succeeded()
                    ? Reading.of(
                        Optional.of(answer.out().lines().filter(line -> !line.isBlank()).toList()))
                    : Reading.unreadable(question + " failed: " + answer.err().strip()));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    if (found.entries().isEmpty()) {
      return Plan.blocked(FileProblems.missingFile(spec.path(), "Create it in an earlier task."));
    }
    boolean present = spec.state() == State.PRESENT;
    return found.asWanted()
        ? Plan.inSync()
        : Plan.of(
            List.of(
                Change.of(
                    spec.text(),
                    present ? "absent" : "present",
                    present ? "present" : "absent",
                    new Step.Run(spec.setfacl()))),
            new Found(found.entries(), true));
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return Map.of(
        "acl",
        Value.texts(
            found.entries().orElse(List.of()).stream()
                .filter(entry -> !spec.isDefault() || entry.startsWith("default:"))
                .map(entry -> spec.isDefault() ? entry.substring("default:".length()) : entry)
                .toList()));
  }
}
