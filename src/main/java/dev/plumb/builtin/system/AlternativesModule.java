package dev.plumb.builtin.system;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.PathUse;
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
import dev.plumb.state.Reading;
import dev.plumb.value.RemotePath;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Selects the program that a generic name such as editor or java leads to. */
public final class AlternativesModule
    implements TaskModule<AlternativesModule.Spec, AlternativesModule.State> {

  /** What to do with the path. */
  enum Selection {
    PRESENT,
    SELECTED,
    AUTO,
    ABSENT
  }

  /** A name that changes together with the generic one, for example its manual page. */
  record Follower(
      @Arg(doc = "The generic name.", example = "editor.1.gz") String name,
      @Arg(doc = "What it leads to.", example = "/usr/share/man/man1/vim.1.gz") RemotePath path,
      @Arg(doc = "Its link.", example = "/usr/share/man/man1/editor.1.gz") RemotePath link) {}

  record Spec(
      @Arg(doc = "The generic name.", example = "editor") String name,
      @Arg(doc = "The program that it leads to.", example = "/usr/bin/vim.basic")
          Optional<RemotePath> path,
      @Arg(
              doc = "The link of the generic name. Required for a name that does not exist yet.",
              example = "/usr/bin/editor")
          Optional<RemotePath> link,
      @Arg(
              doc =
                  "The priority of the path. Default: the priority of an existing path, otherwise 50.",
              example = "100")
          Optional<Integer> priority,
      @Arg(
              doc = "Names that change together with the generic one. Default: as they are.",
              example =
                  "[{name: editor.1.gz, path: /usr/share/man/man1/vim.1.gz, link:"
                      + " /usr/share/man/man1/editor.1.gz}]",
              aliases = "slaves")
          List<Follower> subcommands,
      @Arg(
              doc =
                  "selected selects the path, present only adds it, absent removes it, and auto"
                      + " selects the path with the highest priority.",
              example = "auto",
              defaultValue = "selected")
          Selection state)
      implements StatesEffects {

    Spec {
      if (path.isEmpty() && state != Selection.AUTO) {
        throw new IllegalArgumentException("must have a \"path\" for this state");
      }
    }

    /** The path as the task declares it; what it leaves out stays. */
    Alternative wanted(Optional<Alternative> now) {
      return new Alternative(
          priority.or(() -> now.map(Alternative::priority)).orElse(50),
          subcommands.isEmpty()
              ? now.map(Alternative::followers).orElse(Map.of())
              : subcommands.stream()
                  .collect(Collectors.toMap(Follower::name, each -> each.path().value())));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(
          state == Selection.ABSENT, "alternative " + path.map(RemotePath::value).orElse(name));
    }
  }

  /**
   * A path that the generic name can lead to.
   *
   * @param followers the paths of the names that change together with it
   */
  record Alternative(int priority, Map<String, String> followers) {}

  /**
   * The group of a generic name; all empty if it does not exist.
   *
   * @param current the selected path
   * @param links by name: that of the generic name and those of its followers
   * @param lacksProgram whether nothing is at the path of the task
   * @param lacksLink whether nothing is at the link of the generic name
   */
  record State(
      boolean automatic,
      String current,
      Map<String, String> links,
      Map<String, Alternative> paths,
      boolean lacksProgram,
      boolean lacksLink) {

    State(
        boolean automatic,
        String current,
        Map<String, String> links,
        Map<String, Alternative> paths) {
      this(automatic, current, links, paths, false, false);
    }

    static final State NONE = new State(true, "", Map.of(), Map.of());
  }

  private static final Pattern LINK = Pattern.compile("  (?:link|slave|follower) (\\S+) is (/.*)");
  private static final Pattern FOLLOWER = Pattern.compile("  (?:slave|follower) (\\S+): (/.*)");
  private static final Pattern PATH = Pattern.compile("(/.*) - (?:family \\S+ )?priority (-?\\d+)");
  private static final String CURRENT = "  link currently points to ";

  /** update-alternatives does not display whether the link exists. */
  private static final String HAS_LINK =
      """
      # link of alternative
      l=$(LC_ALL=C update-alternatives --display "$1" 2>/dev/null | sed -n 's,^  link [^ ]* is /,/,p')
      [ -z "$l" ] || [ -h "$l" ] || [ -e "$l" ]
      """;

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of(
        "alternatives",
        Spec.class,
        "Selects the program that a generic name such as editor or java leads to.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    return Footprint.NONE
        .with(
            ResourceUse.of(
                    Resource.of("alternative", spec.name()), spec.state() != Selection.ABSENT)
                .with("path", spec.path())
                .with("priority", spec.priority())
                .with("state", spec.state()))
        .with(PathUse.Access.NEEDS, spec.path().stream())
        .with(PathUse.Access.AFFECTS, spec.link().stream())
        .with(Footprint.Reach.OTHER_FILES);
  }

  /** Packages register their programs, which only a manual selection withstands. */
  @Override
  public Footprint footprint(Spec spec, State found) {
    Footprint all =
        footprint(spec)
            .storedIn(RemotePath.of("/etc/alternatives/" + spec.name()))
            .with(PathUse.Access.NEEDS, spec.link().stream())
            .with(PathUse.Access.READS, spec.path().stream());
    return spec.state() == Selection.SELECTED ? all : all.reads(Resource.all(Resource.PACKAGE));
  }

  @Override
  public Probe<State> probe(Spec spec) {
    return Probe.combine(
        Probe.of(
            Command.of("update-alternatives", "--display", spec.name()).inEnglish(),
            AlternativesModule::parse),
        Probe.holds(Command.of("test", "-e", spec.path().map(RemotePath::value).orElse("/"))),
        Probe.holds(Command.shell(HAS_LINK, spec.name())),
        (group, program, link) ->
            new State(
                group.automatic(), group.current(), group.links(), group.paths(), !program, !link));
  }

  static Reading<State> parse(Exec.Exited answer) {
    if (!answer.succeeded()) {
      return answer.err().contains("no alternatives for") || answer.err().isBlank()
          ? Reading.of(State.NONE)
          : Reading.unreadable("The alternatives could not be read: " + answer.err().strip());
    }
    List<String> lines = answer.out().lines().toList();
    Map<String, String> links = new TreeMap<>();
    Map<String, Alternative> paths = new TreeMap<>();
    String current = "";
    String last = "";
    for (String line : lines) {
      Matcher link = LINK.matcher(line);
      Matcher path = PATH.matcher(line);
      Matcher follower = FOLLOWER.matcher(line);
      if (line.startsWith(CURRENT)) {
        current = line.substring(CURRENT.length());
      } else if (link.matches()) {
        links.put(link.group(1), link.group(2));
      } else if (path.matches()) {
        last = path.group(1);
        paths.put(last, new Alternative(Integer.parseInt(path.group(2)), new TreeMap<>()));
      } else if (follower.matches() && paths.containsKey(last)) {
        paths.get(last).followers().put(follower.group(1), follower.group(2));
      }
    }
    boolean automatic = !lines.isEmpty() && lines.getFirst().contains("auto");
    return Reading.of(new State(automatic, current, links, paths));
  }

  @Override
  public Plan<State> plan(Spec spec, State state) {
    String name = spec.name();
    Change auto =
        Change.of("automatic", "no", "yes", Step.run("update-alternatives", "--auto", name));
    if (spec.path().isEmpty()) {
      return Plan.of(
          state.automatic() ? link(name, state) : List.of(auto),
          new State(true, "", state.links(), state.paths()));
    }
    String path = spec.path().orElseThrow().value();
    Optional<Alternative> now = Optional.ofNullable(state.paths().get(path));
    Map<String, Alternative> paths = new TreeMap<>(state.paths());
    List<Change> changes = new ArrayList<>();
    if (spec.state() == Selection.ABSENT) {
      if (paths.remove(path) != null) {
        Step remove = Step.run("update-alternatives", "--remove", name, path);
        changes.add(Change.of(path, "present", "absent", remove));
      }
      return Plan.of(changes, new State(true, "", state.links(), paths));
    }
    if (state.lacksProgram()) {
      return Plan.blocked(
          "Program not found",
          "There is no %s on the host. Install it in an earlier task.".formatted(path));
    }
    Alternative wanted = spec.wanted(now);
    boolean selects = spec.state() == Selection.SELECTED;
    boolean sets = selects && !state.current().equals(path);
    boolean installs = !now.equals(Optional.of(wanted));
    if (installs) {
      Optional<String> link =
          spec.link().map(RemotePath::value).or(() -> Optional.ofNullable(state.links().get(name)));
      if (link.isEmpty()) {
        return Plan.failed(
            "Unknown alternative",
            "The host has no alternatives for %s. To add the first one, set its \"link\"."
                .formatted(name));
      }
      Command install = install(spec, link.get(), wanted, state.links());
      changes.add(
          Change.of(
              path,
              now.map(AlternativesModule::inWords).orElse("absent"),
              inWords(wanted),
              new Step.Run(sets ? andSelect(install) : install)));
      paths.put(path, wanted);
    }
    if (sets) {
      String before = state.current().isEmpty() ? "none" : state.current();
      changes.add(
          installs
              ? Change.of("selected", before, path)
              : Change.of(
                  "selected", before, path, Step.run("update-alternatives", "--set", name, path)));
    }
    if (spec.state() == Selection.AUTO && !state.automatic()) {
      changes.add(auto);
    }
    return Plan.of(
        changes.isEmpty() ? link(name, state) : changes,
        new State(!selects, selects ? path : state.current(), state.links(), paths));
  }

  /** Restores a missing link by selecting again what is selected. Other changes restore it, too. */
  private static List<Change> link(String name, State state) {
    Step select =
        state.automatic()
            ? Step.run("update-alternatives", "--auto", name)
            : Step.run("update-alternatives", "--set", name, state.current());
    return state.lacksLink() ? List.of(Change.of("link", "absent", "present", select)) : List.of();
  }

  private static String inWords(Alternative path) {
    return "priority "
        + path.priority()
        + path.followers().entrySet().stream()
            .map(each -> ", " + each.getKey() + " " + each.getValue())
            .collect(Collectors.joining());
  }

  /**
   * The installation alone can select the path automatically, which a later run cannot distinguish
   * from the finished change. So nothing must come between the two commands.
   */
  private static Command andSelect(Command install) {
    return Command.shell(
            "# install and select\n\"$@\" && \"$1\" --set \"$4\" \"$5\"",
            install.words().toArray(String[]::new))
        .uninterrupted();
  }

  /** An installation without the followers would remove them. */
  private static Command install(
      Spec spec, String link, Alternative wanted, Map<String, String> links) {
    CommandBuilder install =
        new CommandBuilder("update-alternatives", "--install", link, spec.name())
            .add(spec.path().orElseThrow().value(), String.valueOf(wanted.priority()));
    Map<String, String> all = new TreeMap<>(links);
    spec.subcommands().forEach(each -> all.put(each.name(), each.link().value()));
    new TreeMap<>(wanted.followers())
        .forEach((name, path) -> install.add("--slave", all.getOrDefault(name, ""), name, path));
    return install.build();
  }
}
