package dev.plumb.builtin.crypto;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.diagnostic.Language;
import dev.plumb.effect.HostEffect;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileErrors;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.PlacementScript;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.language.dialect.AnsibleRule;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.TaskModule;
import dev.plumb.module.WrittenArguments;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.MakesOnlyCopy;
import dev.plumb.module.internal.NeedsPrograms;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Creates an SSH key on the host. */
public final class OpensshKeypairModule
    implements NeedsPrograms<OpensshKeypairModule.Spec, OpensshKeypairModule.Found>,
        TaskModule<OpensshKeypairModule.Spec, OpensshKeypairModule.Found>,
        ChangesFiles<OpensshKeypairModule.Spec>,
        Creation.Source<OpensshKeypairModule.Spec, OpensshKeypairModule.Found> {

  /** The type of a key. */
  enum KeyType {
    RSA,
    ECDSA,
    ED25519
  }

  record Spec(
      @Arg(
              doc = "The file of the private key; the public key's file has .pub at the end.",
              example = "/root/.ssh/id_ed25519")
          RemotePath path,
      @Arg(
              doc = "The type of the key. Without the argument, an existing key keeps its type.",
              example = "ed25519",
              defaultValue = "rsa")
          KeyType type,
      @Arg(doc = "Its size in bits. Default: ssh-keygen's default.", example = "4096")
          Optional<Integer> size,
      @Arg(doc = "The comment of the key." + Creation.DOC, example = "backups")
          Optional<String> comment,
      @Arg(doc = "Whether to replace an existing key. Always a change.") boolean force,
      @Arg(
              doc =
                  "What happens to an existing key of another type or size: never keeps it, fail"
                      + " reports an error, the others replace it. always replaces any key.",
              example = "fail",
              defaultValue = "partial_idempotence")
          KeyRegeneration regenerate,
      @Arg(
              doc = "Whether the key exists. absent removes both files.",
              example = "absent",
              defaultValue = "present")
          Presence state,
      Permissions access,
      @Arg(
              doc = "Accepted for Ansible compatibility; ignored: ssh-keygen makes the keys.",
              example = "opensshbin")
          Optional<String> backend,
      @Canonical.Omitted Language language,
      @Canonical.Omitted WrittenArguments written)
      implements MakesOnlyCopy, StatesEffects {

    boolean setsPublicMode() {
      return access.mode().isPresent() && AnsibleRule.MODE_OF_PUBLIC_KEY.appliesTo(language);
    }

    /** Returns the type that a key must have: its own, unless the task names one. */
    String typeFor(Key key) {
      return written.has("type") ? type.name().toLowerCase(Locale.ROOT) : key.type();
    }

    /** A size that a key's type cannot have is meant for new keys. */
    boolean accepts(Key key) {
      boolean comparesSize =
          written.has("type")
              || key.type().equals("rsa")
              || (key.type().equals("ecdsa") && size.orElse(0) <= 521);
      return key.type().equals(typeFor(key))
          && (!comparesSize || size.orElse(key.size()) == key.size());
    }

    RemotePath publicPath() {
      return RemotePath.of(path + ".pub");
    }

    Spec {
      // Such a key has one size, whatever ssh-keygen is given.
      size = type == KeyType.ED25519 ? Optional.empty() : size;
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the key " + path);
      effects.addIf(
          state == Presence.PRESENT
              && (force
                  || effects
                      .found(Found.class)
                      .filter(now -> now.file() instanceof FileEntry.Present)
                      .isPresent())
              && effects.has(
                  change -> change.property().equals("key") && !change.before().equals("absent")),
          HostEffect.Kind.REPLACE,
          "the key " + path);
    }
  }

  /**
   * A key that exists.
   *
   * @param publicKey as in authorized_keys; empty if its file does not exist
   */
  record Key(int size, String type, String fingerprint, String publicKey) {}

  /**
   * @param publicFile empty unless the task sets its mode
   */
  record Found(FileEntry file, Optional<Key> key, Optional<FileEntry> publicFile) {
    Found(FileEntry file, Optional<Key> key) {
      this(file, key, Optional.empty());
    }
  }

  private static final FileEntry.Regular NEW_PUBLIC_KEY =
      new FileEntry.Regular(FileAttributes.ofNewFile(new FileMode(0644)));

  private static final Pattern FINGERPRINT = Pattern.compile("(\\d+) (\\S+) .*\\((.+)\\)");

  private static final String QUERY =
      "# SSH key\n"
          + FileErrors.EXISTS
          + """
          is_file "$1" && [ -s "$1" ] || exit 0
          ssh-keygen -l -f "$1" </dev/null || exit 2
          if is_file "$1.pub"; then head -n 1 -- "$1.pub"; fi
          """;

  private static final ShellScript CREATE =
      ShellScript.of(OpensshKeypairModule.class, "openssh-keypair-create.sh");

  private static final String RESTORE =
      """
      fill() ( enter "$source" yes; opened; ssh-keygen -y -P '' -f /proc/self/fd/3 3<&3 )
      received() { :; }
      """;

  private static final ShellScript REMOVE =
      ShellScript.of(OpensshKeypairModule.class, "openssh-keypair-remove.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "openssh_keypair", Spec.class, "Creates an SSH key without a passphrase on the host.");
  }

  @Override
  public List<Creation> creations(Spec spec, Found found) {
    if (spec.state() == Presence.ABSENT) {
      return List.of();
    }
    boolean isReplaced = spec.force() || spec.regenerate() == KeyRegeneration.ALWAYS;
    String line = found.key().map(Key::publicKey).orElse("").strip();
    return List.of(
        Creation.of(
                "The key %s exists already".formatted(spec.path()),
                !isReplaced && found.key().filter(spec::accepts).isPresent(),
                "Change its comment with \"ssh-keygen -c\".")
            .with(
                "comment",
                spec.comment(),
                Creation.Found.sameIf(line.endsWith(" " + spec.comment().orElse("")))));
  }

  @Override
  public Footprint footprint(Spec spec) {
    PathUse.Access use =
        spec.state() == Presence.PRESENT ? PathUse.Access.CREATES : PathUse.Access.REMOVES;
    return spec.access()
        .footprint(PathUse.of(use, spec.path()))
        .with(PathUse.of(use, spec.publicPath()));
  }

  @Override
  public Footprint footprint(Spec spec, Found found) {
    return footprint(spec).storedIn(spec.path()).storedIn(spec.publicPath());
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return spec.setsPublicMode()
        ? Probe.combine(
            privateKey(spec),
            FileEntry.probeFollowingLinks(spec.publicPath().value()),
            (found, file) -> new Found(found.file(), found.key(), Optional.of(file)))
        : privateKey(spec);
  }

  private static Probe<Found> privateKey(Spec spec) {
    return Probe.combine(
        FileEntry.probeFollowingLinks(spec.path().value()),
        Probe.of(Command.shell(QUERY, spec.path().value()), OpensshKeypairModule::parse),
        Found::new);
  }

  private static Reading<Optional<Key>> parse(Exec.Exited answer) {
    List<String> lines = answer.out().lines().toList();
    if (answer.succeeded() && lines.isEmpty()) {
      return Reading.of(Optional.empty());
    }
    Matcher found = FINGERPRINT.matcher(lines.isEmpty() ? "" : lines.getFirst());
    return answer.succeeded() && found.matches()
        ? Reading.of(
            Optional.of(
                new Key(
                    Integer.parseInt(found.group(1)),
                    found.group(3).toLowerCase(Locale.ROOT),
                    found.group(2),
                    lines.size() > 1 ? lines.get(1) : "")))
        : Reading.unreadable("The key could not be read: " + answer.err().strip());
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(
        new ChangedPath(
            spec.path(),
            spec.access().owner(),
            spec.access().group(),
            false,
            false,
            Optional.empty(),
            Optional.empty()));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    if (spec.state() == Presence.ABSENT) {
      return found.file() instanceof FileEntry.Present
          ? Plan.of(
              List.of(
                  Change.of(
                      "key",
                      found.key().map(OpensshKeypairModule::describe).orElse("present"),
                      "absent",
                      new Step.Run(REMOVE.command(spec.path().value())))),
              new Found(new FileEntry.Missing(), Optional.empty()))
          : Plan.inSync();
    }
    String type = spec.type().name().toLowerCase(Locale.ROOT);
    if (found.file() instanceof FileEntry.Present file && found.key().isPresent()) {
      Key key = found.key().get();

      if (spec.force() || spec.regenerate() == KeyRegeneration.ALWAYS) {
        return new Plan.Action<>(create(spec, describe(key), type), Plan.CheckVerdict.CHANGES);
      }
      if (spec.accepts(key) || spec.regenerate() == KeyRegeneration.NEVER) {
        return keep(spec, file, key, found);
      }
      if (!spec.regenerate().replaces()) {
        return Plan.failed(
            "Key has another type or size",
            "%s is a key of the type %s. To replace it, set:\n    force: true"
                .formatted(spec.path(), describe(key)));
      }
      type = spec.typeFor(key);
    }
    FileEntry.Regular made = new FileEntry.Regular(FileAttributes.ofNewFile(new FileMode(0600)));
    return Plan.of(
        create(spec, found.key().map(OpensshKeypairModule::describe).orElse("absent"), type),
        new Found(
            spec.access().appliedTo(made),
            Optional.of(new Key(spec.size().orElse(0), type, "", "new"))));
  }

  private static Plan<Found> keep(Spec spec, FileEntry.Present file, Key key, Found found) {
    List<Change> changes = new ArrayList<>(spec.access().changes(spec.path(), file));
    if (!changes.isEmpty() && !key.publicKey().isEmpty()) {
      List<Step> steps = new ArrayList<>();
      publicOwnership(spec, file).forEach(change -> steps.addAll(change.steps()));
      steps.addAll(changes.getFirst().steps());
      changes = new ArrayList<>(Change.withSteps(changes, steps));
    }
    Key after = key;
    if (key.publicKey().isEmpty()) {
      FileOptions target =
          new FileOptions(
              spec.publicPath(),
              spec.access(),
              new WriteOptions(false, false),
              Optional.empty(),
              false,
              false);
      Command restore =
          PlacementScript.withHooks(
              "restore public key",
              RESTORE,
              spec.path().value(),
              target,
              Optional.of(new FileMode(0644)));
      changes.add(Change.of("public key", "absent", "present", new Step.Run(restore)));
      after = new Key(key.size(), key.type(), key.fingerprint(), "new");
    }
    if (spec.setsPublicMode()) {
      FileEntry.Present present =
          key.publicKey().isEmpty()
              ? NEW_PUBLIC_KEY
              : found.publicFile().orElse(null) instanceof FileEntry.Present own
                  ? own
                  : spec.access().appliedTo(NEW_PUBLIC_KEY);
      changes.addAll(publicMode(spec, present));
    }
    return Plan.of(changes, new Found(spec.access().appliedTo(file), Optional.of(after)));
  }

  /** It comes before the changes of the private key, because only that one is probed. */
  private static List<Change> publicOwnership(Spec spec, FileEntry.Present privateKey) {
    return new Permissions(Optional.empty(), spec.access().owner(), spec.access().group())
        .changes(spec.publicPath(), privateKey);
  }

  private static List<Change> publicMode(Spec spec, FileEntry.Present file) {
    return new Permissions(spec.access().mode(), Optional.empty(), Optional.empty())
        .changes(spec.publicPath(), file).stream()
            .map(change -> change.as("mode of the public key", change.steps()))
            .toList();
  }

  private static String describe(Key key) {
    return key.type() + ", " + key.size() + " bits";
  }

  private static List<Change> create(Spec spec, String before, String type) {
    Command create =
        new CommandBuilder(CREATE.command(spec.path().value()).words().toArray(String[]::new))
            .add("-t", type)
            .option("-b", spec.size())
            .option("-C", spec.comment())
            .build();
    FileEntry.Regular made = new FileEntry.Regular(FileAttributes.ofNewFile(new FileMode(0600)));
    List<Change> changes = new ArrayList<>();
    changes.add(Change.of("key", before, type, new Step.Run(create)));
    if (spec.setsPublicMode()) {
      changes.addAll(publicMode(spec, NEW_PUBLIC_KEY));
    }
    changes.addAll(publicOwnership(spec, made));
    changes.addAll(spec.access().changes(spec.path(), made));
    return changes;
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    Map<String, Value> result = found.file().result(spec.path());
    result.put("filename", Value.text(spec.path().value()));
    found
        .key()
        .ifPresent(key -> {
          result.put("type", Value.text(key.type()));
          result.put("size", Value.number(key.size()));
          result.put("fingerprint", Value.text(key.fingerprint()));
          result.put("public_key", Value.text(key.publicKey()));
        });
    return result;
  }

  @Override
  public List<String> programs(Spec spec, Found found) {
    return spec.state() == Presence.PRESENT ? List.of("ssh-keygen") : List.of();
  }
}
