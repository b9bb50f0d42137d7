package dev.plumb.builtin.crypto;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileAttributes;
import dev.plumb.host.files.FileEntry;
import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.FileOptions;
import dev.plumb.host.files.FilePlacement;
import dev.plumb.host.files.FileProblems;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.host.files.PlacementScript;
import dev.plumb.host.files.WriteOptions;
import dev.plumb.module.Arg;
import dev.plumb.module.ChangesFiles;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.KnownEdits;
import dev.plumb.module.internal.NeedsPrograms;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Canonical;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Manages users in a password file of a web server. */
public final class HtpasswdModule
    implements NeedsPrograms<HtpasswdModule.Spec, HtpasswdModule.Found>,
        TaskModule<HtpasswdModule.Spec, HtpasswdModule.Found>,
        ChangesFiles<HtpasswdModule.Spec>,
        Creation.Source<HtpasswdModule.Spec, HtpasswdModule.Found>,
        ShowsLines<HtpasswdModule.Spec, HtpasswdModule.Found> {

  /** How a new password is hashed. */
  enum Scheme {
    APR_MD5_CRYPT("-apr1"),
    MD5_CRYPT("-1"),
    SHA256_CRYPT("-5"),
    SHA512_CRYPT("-6");

    private final String option;

    Scheme(String option) {
      this.option = option;
    }
  }

  record Spec(
      @Arg(
              doc = "The password file.",
              example = "/etc/nginx/htpasswd",
              aliases = {"dest", "destfile"})
          RemotePath path,
      @Arg(doc = "The user.", example = "monitor", aliases = "username") String name,
      @Arg(doc = "The password.", example = "${monitor_password}") Optional<Secret> password,
      @Arg(
              doc = "How a new password is hashed. An edit hashes the password again.",
              example = "sha512_crypt",
              defaultValue = "apr_md5_crypt",
              aliases = "hash_scheme")
          Scheme cryptScheme,
      @Arg(doc = "Whether the user exists.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(doc = "Whether to create a missing file.", defaultValue = "true") boolean create,
      Permissions access,
      WriteOptions write,
      FileLabels labels,
      @Canonical.Omitted KnownEdits edits)
      implements LabelledModule.Labelled, StatesEffects, KnownEdits.Follower {

    Spec {
      if (!name.matches("[^:\\v]+")) {
        throw new IllegalArgumentException(
            "must have a \"name\" of one line without colons, but was given \"" + name + "\"");
      }
      if (state == Presence.PRESENT && password.isEmpty()) {
        throw new IllegalArgumentException("must have a \"password\"");
      }
      if (password.filter(secret -> secret.reveal().contains("\n")).isPresent()) {
        throw new IllegalArgumentException("must have a \"password\" of one line");
      }
    }

    @Override
    public Set<String> followedArguments() {
      return Set.of("crypt_scheme");
    }

    /** Returns whether a hash of another scheme counts as another password. */
    boolean requiresScheme() {
      return !edits.arguments().isEmpty();
    }

    FileOptions options() {
      return new FileOptions(path, access, write, Optional.empty(), false, true);
    }

    /** The input of both scripts: other users can see arguments. */
    Bytes input() {
      return Bytes.utf8(password.map(Secret::reveal).orElse("") + "\n");
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(
          state == Presence.ABSENT && effects.has("user " + name), name + " from " + path);
      if (state == Presence.PRESENT && effects.has("user " + name)) {
        effects.gives(name, "a password in " + path);
      }
    }
  }

  /** What the file has of the user. */
  enum User {
    ABSENT,
    OTHER_PASSWORD,
    PRESENT
  }

  /**
   * What is on the host.
   *
   * @param folder whether the directory of the file exists
   */
  record Found(FileEntry file, boolean folder, User user) {}

  private static final ShellScript QUERY =
      ShellScript.of(HtpasswdModule.class, "htpasswd-query.sh");

  private static final ShellScript HOOKS =
      ShellScript.of(HtpasswdModule.class, "htpasswd-hooks.sh");

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "htpasswd",
        Spec.class,
        "Manages users in a password file of a web server. The host needs openssl.");
  }

  @Override
  public Footprint footprint(Spec spec) {
    return spec.options()
        .footprint(PathUse.Access.EDITS)
        .manages(Resource.of("htpasswd entry", spec.path() + ":" + spec.name()), spec.state());
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    return Probe.combine(
        FileEntry.probeFollowingLinks(spec.path().value()),
        FileEntry.exists(spec.path().parent()),
        Probe.of(
            QUERY
                .command(
                    spec.path().value(),
                    spec.name(),
                    spec.state().name(),
                    spec.requiresScheme() ? spec.cryptScheme().option : "")
                .withInput(spec.input()),
            answer ->
                answer.succeeded()
                    ? Reading.of(User.valueOf(answer.out().strip()))
                    : Reading.unreadable(
                        "The password file could not be read: " + answer.err().strip())),
        Found::new);
  }

  @Override
  public List<ChangedPath> targets(Spec spec) {
    return List.of(spec.options().target(Optional.empty()));
  }

  @Override
  public List<Creation> creations(Spec spec, Found found) {
    return List.of(
        Creation.of(
                "%s has the user %s already".formatted(spec.path(), spec.name()),
                found.user() == User.PRESENT,
                "Remove the user once, with \"state: absent\".")
            .with(
                "crypt_scheme",
                spec.cryptScheme(),
                Scheme.APR_MD5_CRYPT,
                Creation.Found.sameIf(spec.requiresScheme())));
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    boolean present = spec.state() == Presence.PRESENT;
    Optional<FileEntry.Present> file =
        found.file() instanceof FileEntry.Present there ? Optional.of(there) : Optional.empty();
    if (file.isEmpty() && !present) {
      return Plan.inSync();
    }
    if (file.isEmpty() && !spec.create()) {
      return Plan.blocked(
          FileProblems.missingFile(spec.path(), "To have it created, set:\n    create: true"));
    }
    List<Change> changes = new ArrayList<>();
    if (!found.folder()) {
      changes.add(FilePlacement.makeParent(spec.path()));
    }
    if (present ? found.user() != User.PRESENT : found.user() != User.ABSENT) {
      changes.add(
          Change.of(
              "user " + spec.name(),
              switch (found.user()) {
                case ABSENT -> "absent";
                case OTHER_PASSWORD ->
                    !present
                        ? "present"
                        : spec.requiresScheme() ? "another hash" : "another password";
                case PRESENT -> "present";
              },
              present ? "present" : "absent",
              place(spec, file)));
    }
    if (file.isEmpty()) {
      changes.addAll(spec.access().changesOnCreation(Permissions.NEW_FILE, false));
    } else if (changes.isEmpty()) {
      changes.addAll(spec.access().changes(spec.path(), file.get()));
    }
    return Plan.of(
        changes,
        new Found(
            spec.access()
                .appliedTo(
                    file.orElse(
                        new FileEntry.Regular(FileAttributes.ofNewFile(Permissions.NEW_FILE)))),
            true,
            present ? User.PRESENT : User.ABSENT));
  }

  private static Step place(Spec spec, Optional<FileEntry.Present> file) {
    Optional<FileMode> mode =
        spec.access()
            .modeFor(
                file.map(there -> there.attributes().mode()).orElse(Permissions.NEW_FILE), false);
    return new Step.Run(
        PlacementScript.withHooks(
                "htpasswd", HOOKS.text(), spec.path().value(), spec.options(), mode)
            .withEnvironment(
                Map.of(
                    "PLUMB_NAME",
                    spec.name(),
                    "PLUMB_SCHEME",
                    spec.state() == Presence.PRESENT ? spec.cryptScheme().option : ""))
            .withInput(spec.input()));
  }

  @Override
  public List<String> programs(Spec spec, Found found) {
    return spec.state() == Presence.PRESENT ? List.of("openssl") : List.of();
  }

  @Override
  public List<Lines> lines(Spec spec, Found found, Change change) {
    return change.property().startsWith("user ")
        ? List.of(new Lines.None("the file has passwords"))
        : List.of();
  }
}
