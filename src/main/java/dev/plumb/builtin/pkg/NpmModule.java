package dev.plumb.builtin.pkg;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.text.JsonView;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.HostInputs;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.CommandBuilder;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** Manages packages of Node.js with npm. */
public final class NpmModule implements TaskModule<NpmModule.Spec, NpmModule.Found> {

  /** The wanted state. */
  enum State {
    PRESENT,
    LATEST,
    ABSENT
  }

  record Spec(
      @Arg(
              doc = "The package. Default: all that package.json in path lists.",
              example = "configurable-http-proxy")
          Optional<String> name,
      @Arg(doc = "Its version, or a range. Default: any.", example = "4.6.1")
          Optional<String> version,
      @Arg(doc = "The directory to install into.", example = "/srv/app") Optional<RemotePath> path,
      @Arg(doc = "Whether to install for all users, instead.") boolean global,
      @Arg(doc = "The desired state.", example = "latest", defaultValue = "present") State state,
      @Arg(doc = "Whether to omit packages for developers.") boolean production,
      @Arg(doc = "Whether to install exactly what package-lock.json lists.") boolean ci,
      @Arg(doc = "Whether to run no scripts of packages.") boolean ignoreScripts,
      @Arg(doc = "The registry.", example = "https://npm.example.com") Optional<String> registry,
      @Arg(doc = "The program.", example = "/opt/node/bin/npm", defaultValue = "npm")
          String executable)
      implements StatesEffects {

    Spec {
      if (version.isEmpty() && name.orElse("").matches("@?[\\w./-]+@[^:/]+")) {
        int at = name.orElseThrow().lastIndexOf('@');
        version = name.map(text -> text.substring(at + 1));
        name = name.map(text -> text.substring(0, at));
      }
      if (version.equals(Optional.of("latest")) && state != State.ABSENT) {
        version = Optional.empty();
        state = State.LATEST;
      }
      if (path.isPresent() == global) {
        throw new IllegalArgumentException("must have either \"path\" or \"global\"");
      }
      if (name.isEmpty() && (version.isPresent() || state == State.ABSENT || global)) {
        throw new IllegalArgumentException(
            "must have a \"name\" with \"version\", \"global\" or the state absent");
      }
      if (name.filter(text -> text.startsWith("-")).isPresent()) {
        throw new IllegalArgumentException("must have a \"name\" without a dash at its begin");
      }
    }

    private CommandBuilder npm(String... words) {
      return new CommandBuilder(executable)
          .add(words)
          .addIf(global, "--global")
          .option("--prefix", path)
          .option("--registry", registry);
    }

    private Step install() {
      String forAll = ci ? "ci" : state == State.LATEST ? "update" : "install";
      return run(
          npm(name.isPresent() ? "install" : forAll)
              .addIf(production, "--omit=dev")
              .addIf(ignoreScripts, "--ignore-scripts")
              .add(name.map(this::exact).stream().toArray(String[]::new)));
    }

    /** Returns whether several versions match. */
    private boolean hasRange() {
      return state != State.ABSENT
          && version.filter(text -> !text.matches("\\d+\\.\\d+\\.\\d+(-\\S+)?")).isPresent();
    }

    private String exact(String wanted) {
      return version.isPresent()
          ? wanted + "@" + version.get()
          : state == State.LATEST ? wanted + "@latest" : wanted;
    }

    private static Step run(CommandBuilder npm) {
      return new Step.Run(npm.build().withTimeout(Duration.ofMinutes(30)));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesEach("npm package", name.filter(_ -> state == State.ABSENT).stream().toList());
    }
  }

  /**
   * The installed packages.
   *
   * @param versions by name
   * @param incomplete whether one that package.json lists is missing or has a wrong version
   * @param latest the newest version of the package, if asked for
   */
  record Found(Map<String, String> versions, boolean incomplete, String latest) {}

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("npm", Spec.class, "Manages packages of Node.js with npm.");
  }

  /** "npm ci" always installs; whether an update changed something shows in the versions. */
  @Override
  public Set<ModuleTrait> traits(Value args) {
    return args instanceof Value.Entries given
            && given
                .get("ci")
                .filter(ci -> !ci.toString().matches("(?i)false|no|off|0"))
                .isPresent()
        ? Set.of()
        : Set.of(ModuleTrait.COMPARES_STATES);
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of("npm package", List.of(spec.path(), spec.name())),
                    spec.state() != State.ABSENT)
                .with("version", spec.version()))
        .with(PathUse.Access.NEEDS, spec.path().stream())
        .with(
            spec.state() == State.ABSENT
                ? Footprint.Reach.OTHER_FILES
                : Footprint.Reach.INSTALLS_PACKAGES);
  }

  @Override
  public Footprint footprint(Spec spec, Found found) {
    Footprint all = HostInputs.withSources(footprint(spec), spec.name().stream());
    for (RemotePath path : spec.path().stream().toList()) {
      all = all.needs(path.child("node_modules"));
      if (spec.name().isEmpty()) {
        all = all.storedIn(path.child("package.json")).storedIn(path.child("package-lock.json"));
      }
    }
    return spec.state() == State.ABSENT ? all.reads(Resource.all("npm package")) : all;
  }

  @Override
  public Probe<Found> probe(Spec spec) {
    Probe<JsonView> installed =
        Probe.of(
            spec.npm("list", "--json", "--depth=0")
                .addIf(spec.production(), "--omit=dev")
                .addIf(spec.hasRange(), spec.exact(spec.name().orElse("")))
                .build(),
            NpmModule::list);
    Probe<String> latest =
        spec.state() == State.LATEST && spec.name().isPresent()
            ? Probe.output(spec.npm("view", spec.name().get(), "version").build())
                .map(String::strip)
            : Probe.constant("");
    return installed.and(latest, NpmModule::found);
  }

  /**
   * npm ends with status 1 if packages are missing, and lists the others all the same. It creates a
   * missing directory.
   */
  private static Reading<JsonView> list(Exec.Exited answer) {
    return JsonView.parseObject(answer.out())
        .filter(
            found -> answer.status() <= 1 || found.object("error").text("code").equals("ENOENT"))
        .map(Reading::of)
        .orElseGet(() -> Reading.unreadable("npm could not be asked: " + answer.err().strip()));
  }

  private static Found found(JsonView list, String latest) {
    JsonView dependencies = list.object("dependencies");
    Map<String, String> versions = new TreeMap<>();
    boolean incomplete = false;
    for (String name : dependencies.json().map().keySet()) {
      JsonView one = dependencies.object(name);
      boolean wrong = one.isTrue("missing") || !one.text("invalid").isEmpty();
      incomplete |= wrong;
      if (!one.isTrue("missing")) {
        versions.put(name, one.text("version"));
      }
    }
    return new Found(versions, incomplete, latest);
  }

  @Override
  public Plan<Found> plan(Spec spec, Found found) {
    if (spec.name().isEmpty() && (spec.ci() || spec.state() == State.LATEST)) {
      return new Plan.Action<>(
          List.of(
              Change.of(
                  "packages", "as they are", spec.ci() ? "as locked" : "newest", spec.install())),
          spec.ci() ? Plan.CheckVerdict.CHANGES : Plan.CheckVerdict.UNKNOWN);
    }
    if (spec.name().isEmpty()) {
      return found.incomplete()
          ? Plan.of(
              List.of(Change.of("packages", "incomplete", "as listed", spec.install())),
              new Found(found.versions(), false, ""))
          : Plan.inSync();
    }
    String name = spec.name().get();
    String now = found.versions().getOrDefault(name, "absent");
    Map<String, String> after = new TreeMap<>(found.versions());
    if (spec.state() == State.ABSENT) {
      after.remove(name);
      return now.equals("absent")
          ? Plan.inSync()
          : Plan.of(
              List.of(Change.of(name, now, "absent", Spec.run(spec.npm("uninstall", name)))),
              new Found(after, found.incomplete(), ""));
    }
    String wanted =
        spec.version()
            .orElse(
                spec.state() == State.LATEST
                    ? found.latest()
                    : now.equals("absent") ? "present" : now);
    after.put(name, wanted);
    // npm lists only a version that is in the range.
    return now.equals(wanted) || (spec.hasRange() && !now.equals("absent"))
        ? Plan.inSync()
        : Plan.of(
            List.of(Change.of(name, now, wanted, spec.install())),
            new Found(after, found.incomplete(), found.latest()));
  }

  @Override
  public Map<String, Value> result(Spec spec, Found found, List<Exec> ran) {
    return Map.of(
        "version",
        Value.text(spec.name().map(name -> found.versions().getOrDefault(name, "")).orElse("")));
  }
}
