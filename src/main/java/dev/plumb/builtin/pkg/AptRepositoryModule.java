package dev.plumb.builtin.pkg;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.host.files.FileCommands;
import dev.plumb.module.Arg;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleInfo;
import dev.plumb.module.Presence;
import dev.plumb.module.Resource;
import dev.plumb.module.TaskModule;
import dev.plumb.module.internal.Creation;
import dev.plumb.module.internal.ShowsLines;
import dev.plumb.module.internal.StatedEffects;
import dev.plumb.module.internal.StatesEffects;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Restorer;
import dev.plumb.restore.Reversible;
import dev.plumb.restore.Thing;
import dev.plumb.restore.UndoScope;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.Value;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Manages a repository in apt's sources. */
public final class AptRepositoryModule
    implements TaskModule<AptRepositoryModule.Spec, Map<RemotePath, String>>,
        Reversible<AptRepositoryModule.Spec, Map<RemotePath, String>>,
        Restorer,
        ShowsLines<AptRepositoryModule.Spec, Map<RemotePath, String>>,
        Creation.Source<AptRepositoryModule.Spec, Map<RemotePath, String>> {

  private static final String IN_FILE = "repository in ";

  private static final ShellScript UPDATE =
      ShellScript.of(AptRepositoryModule.class, "apt-repository-update.sh");

  record Spec(
      @Arg(
              doc = "The repository, as a line of sources.list or as ppa:OWNER/NAME.",
              example = "deb https://apt.example.com/debian bookworm main")
          String repo,
      @Arg(doc = "Whether apt uses it.", example = "absent", defaultValue = "present")
          Presence state,
      @Arg(
              doc =
                  "The name of the file in /etc/apt/sources.list.d for a new repository. Default:"
                      + " made from the URL."
                      + Creation.DOC,
              example = "example")
          Optional<String> filename,
      @Arg(
              doc = "The file mode of a new file." + Creation.DOC,
              example = "'0644'",
              defaultValue = "0644")
          FileMode mode,
      @Arg(
              doc = "Whether to update the package lists after a change.",
              defaultValue = "true",
              aliases = "update-cache")
          boolean updateCache,
      @Arg(doc = "How often apt retries a download of the package lists.", example = "5")
          Optional<Integer> updateCacheRetries,
      @Arg(doc = "The longest time between those attempts.", example = "12")
          Optional<Duration> updateCacheRetryMaxDelay,
      @Arg(doc = "The release of Ubuntu for a PPA (default: the host's).", example = "noble")
          Optional<String> codename,
      @Arg(
              doc =
                  "Accepted for Ansible compatibility; ignored: the certificate of Launchpad is always verified.")
          boolean validateCerts,
      @Arg(doc = "Accepted for Ansible compatibility; ignored: plumb needs no Python library.")
          boolean installPythonApt)
      implements StatesEffects {

    Spec {
      filename = filename.filter(name -> !name.isEmpty());
      boolean isPpa = Ppa.parse(repo).isPresent();

      if (isPpa && !codename.orElse("").matches("[\\w.-]*")) {
        throw new IllegalArgumentException("must have a \"codename\" such as noble");
      }
      if (!isPpa && !repo.strip().matches("deb(-src)?\\s+(\\[[^]]*\\]\\s*)?\\S+\\s+\\S+.*")) {
        throw new IllegalArgumentException(
            "must have a \"repo\" such as \"deb https://apt.example.com/debian bookworm main\" or \"ppa:OWNER/NAME\", but"
                + " was given \""
                + repo
                + "\"");
      }
      if (filename.filter(name -> name.contains("/")).isPresent()) {
        throw new IllegalArgumentException("must have a \"filename\" without a slash");
      }
    }

    /**
     * Returns the same task with a line in place of a PPA; nothing if the release of the host is
     * unknown.
     */
    Optional<Spec> expanded(Map<RemotePath, String> files) {
      Optional<Ppa> ppa = Ppa.parse(repo);
      if (ppa.isEmpty()) {
        return Optional.of(this);
      }
      return codename
          .filter(name -> !name.isEmpty())
          .or(() -> Ppa.codename(files.getOrDefault(Ppa.OS_RELEASE, "")))
          .map(release ->
              new Spec(
                  ppa.get().line(release),
                  state,
                  filename.or(() ->
                      Optional.of((repo.strip() + "_" + release).replaceAll("[^A-Za-z0-9]+", "_"))),
                  mode,
                  updateCache,
                  updateCacheRetries,
                  updateCacheRetryMaxDelay,
                  codename,
                  validateCerts,
                  installPythonApt));
    }

    /** As in Ansible: the URL without protocol and password, with underscores. */
    RemotePath file() {
      String url = repo.replaceAll("\\[[^]]*\\]", " ").strip().split("\\s+")[1];
      String plain = url.replaceFirst("^\\w+://", "").replaceFirst("^[^/]*@", "");
      String name = plain.replaceAll("[^A-Za-z0-9]+", " ").strip().replace(' ', '_');
      return RemotePath.of(
          "/etc/apt/sources.list.d/"
              + filename.orElse(name).replaceFirst("\\.list$", "")
              + ".list");
    }

    /** An empty file that exists from a change of the repository until the lists are updated. */
    RemotePath marker() {
      // Other users can read the name, so it must not depend on a password.
      String digest = Bytes.utf8(normal(repo).replaceFirst("//[^/ ]*@", "//")).sha256().hex();
      return RemotePath.of("/var/lib/apt/plumb-pending-" + digest.substring(0, 12));
    }

    @Override
    public void stateEffects(StatedEffects effects) {
      effects.removesIf(state == Presence.ABSENT, "the repository " + withoutTokens(repo));
    }
  }

  @Override
  public ModuleInfo<Spec> info() {
    return ModuleInfo.of("apt_repository", Spec.class, "Manages a repository in apt's sources.");
  }

  @Override
  public boolean hasInertProbe() {
    return true;
  }

  @Override
  public Footprint footprint(Spec spec) {
    Footprint source =
        Footprint.NONE
            .manages(Resource.of("apt source", spec.repo()), spec.state())
            .with(Footprint.Reach.OTHER_FILES);
    // Only the host knows the release in the name of a PPA's file. Later tasks need just its
    // directory.
    Spec named = spec.expanded(Map.of(Ppa.OS_RELEASE, "VERSION_CODENAME=RELEASE")).orElseThrow();
    return source.edits(named.file());
  }

  /** The line counts in any file. */
  @Override
  public Footprint footprint(Spec spec, Map<RemotePath, String> found) {
    Spec named = spec.expanded(found).orElse(spec);
    Footprint all = footprint(spec);
    for (var file : found.entrySet()) {
      if (hasLine(Map.of(file.getKey(), file.getValue()), line -> is(named, line))) {
        all = all.storedIn(file.getKey());
      }
    }
    return spec.state() == Presence.ABSENT
        ? all.storedIn(RemotePath.of("/etc/apt/sources.list"))
            .storedIn(RemotePath.of("/etc/apt/sources.list.d"))
        : all;
  }

  @Override
  public Probe<Map<RemotePath, String>> probe(Spec spec) {
    return AptSources.probe(
            Stream.concat(
                Stream.of(spec.marker()),
                Ppa.parse(spec.repo()).stream()
                    .flatMap(ppa -> Stream.of(Ppa.OS_RELEASE, ppa.keyFile()))))
        .flatMap(files ->
            spec.expanded(files).isPresent()
                ? Reading.of(files)
                : Reading.unreadable(
                    "/etc/os-release names no release, which a PPA needs. Set \"codename\"."));
  }

  @Override
  public Plan<Map<RemotePath, String>> plan(Spec task, Map<RemotePath, String> files) {
    Spec spec = task.expanded(files).orElseThrow();
    Map<RemotePath, String> after = new TreeMap<>(files);
    List<Change> changes = new ArrayList<>();
    boolean found = hasLine(files, line -> is(spec, line));
    Optional<String> mistake = AptEntries.mistakeIn(normal(spec.repo()));
    if (spec.state() == Presence.PRESENT && !found && mistake.isPresent()) {
      return AptEntries.refuse(mistake.get());
    }
    if (spec.state() == Presence.ABSENT) {
      changes.addAll(
          edit(spec, after, "present", "absent", line -> is(spec, line) ? "" : line + "\n"));
    } else if (!found && hasLine(files, line -> isDisabled(spec, line))) {
      changes.addAll(
          edit(
              spec,
              after,
              "commented out",
              "present",
              line -> (isDisabled(spec, line) ? uncommented(line) : line) + "\n"));
    } else if (!found) {
      String before = files.getOrDefault(spec.file(), "");
      String text =
          before
              + (before.isEmpty() || before.endsWith("\n") ? "" : "\n")
              + normal(spec.repo())
              + "\n";
      after.put(spec.file(), text);
      changes.add(
          Change.of("repository", "absent", "present", write(spec, files, text, spec.file()))
              .describedAs("repository", "absent", withoutTokens(normal(spec.repo()))));
    }
    String former = spec.state() == Presence.PRESENT ? former(files, after) : "";
    Optional<Ppa> ppa = Ppa.parse(task.repo());
    // As in Ansible, a PPA that the host has already keeps its key, wherever that is.
    if (ppa.isPresent() && spec.state() == Presence.PRESENT && !found) {
      RemotePath key = ppa.get().keyFile();
      changes.addFirst(
          Change.of(
              "signing key",
              files.containsKey(key) ? "present" : "absent",
              "downloaded",
              ppa.get().addKey()));
      after.put(key, "");
    }
    if (spec.updateCache() && (!changes.isEmpty() || files.containsKey(task.marker()))) {
      addUpdate(changes, task, former);
      after.remove(task.marker());
    }
    return Plan.of(changes, after);
  }

  @Override
  public List<Creation> creations(Spec spec, Map<RemotePath, String> found) {
    Spec named = spec.expanded(found).orElse(spec);
    if (spec.state() == Presence.ABSENT) {
      return List.of();
    }
    Map<RemotePath, String> own = Map.of(named.file(), found.getOrDefault(named.file(), ""));
    return List.of(
        Creation.of(
                "The repository is listed already",
                hasLine(found, line -> is(named, line)),
                "To list it anew, apply the task once with \"state: absent\".")
            .identifiedBy(spec.marker())
            .with(
                "filename",
                spec.filename(),
                Creation.Found.sameIf(hasLine(own, line -> is(named, line))))
            .with("mode", spec.mode(), new FileMode(0644), Creation.Found.UNKNOWN));
  }

  /** Vendors put a token before the host or into the path. */
  private static String withoutTokens(String line) {
    return line.replaceFirst("://(?:[^/\\s]*@)?([^/\\s]*)/\\S+", "://$1/...")
        .replaceFirst("://[^/\\s]*@", "://");
  }

  /** Returns the input with which {@link #UPDATE} takes the changes of files back. */
  private static String former(Map<RemotePath, String> before, Map<RemotePath, String> after) {
    StringBuilder input = new StringBuilder();
    after.forEach((path, text) -> {
      String old = before.get(path);
      if (old == null) {
        input.append("remove " + path.value() + "\n");
      } else if (!old.equals(text)) {
        input.append("restore " + path.value() + "\n");
        old.lines().forEach(line -> input.append("|" + line + "\n"));
      }
    });
    return input.toString();
  }

  /**
   * The marker makes the next run repeat an update that was interrupted, or that failed after a
   * removal.
   *
   * @param former empty if a failure takes nothing back
   */
  private static void addUpdate(List<Change> changes, Spec spec, String former) {
    RemotePath marker = spec.marker();
    if (!changes.isEmpty()) {
      Change first = changes.getFirst();
      List<Step> steps = new ArrayList<>(first.steps());
      steps.addFirst(Step.Write.of(marker, Content.utf8(""), Optional.of(new FileMode(0644))));
      changes.set(0, first.as(first.property(), steps));
    }
    List<Step> steps =
        new ArrayList<>(
            List.of(
                AptSteps.update(
                    AptSpec.updating(
                        AptOverrides.retrying(
                            spec.updateCacheRetries(), spec.updateCacheRetryMaxDelay())))));
    if (!former.isEmpty() && steps.getFirst() instanceof Step.Run(Command update)) {
      steps.set(
          0, new Step.Run(UPDATE.around(update.withInput(Bytes.utf8(former)), marker.value())));
    }
    steps.add(FileCommands.remove(marker, false));
    changes.add(Change.of("package lists", "as they are", "current", steps.toArray(Step[]::new)));
  }

  private static boolean hasLine(Map<RemotePath, String> files, Predicate<String> wanted) {
    return files.values().stream().flatMap(String::lines).anyMatch(wanted);
  }

  /** Converts the lines of all files; a file of a repository is removed with its last line. */
  private static List<Change> edit(
      Spec spec,
      Map<RemotePath, String> files,
      String before,
      String after,
      UnaryOperator<String> converted) {
    List<Change> changes = new ArrayList<>();
    Map<RemotePath, String> old = new TreeMap<>(files);
    old.forEach((path, text) -> {
      String rest = text.lines().map(converted).collect(Collectors.joining());
      if (rest.lines().toList().equals(text.lines().toList())) {
        return;
      }
      boolean removes = rest.isBlank() && path.value().contains(".d/");
      files.put(path, rest);
      if (removes) {
        files.remove(path);
      }
      changes.add(
          Change.of(
              IN_FILE + path,
              before,
              after,
              removes ? FileCommands.remove(path, false) : write(spec, old, rest, path)));
    });
    return changes;
  }

  private static Step write(
      Spec spec, Map<RemotePath, String> files, String text, RemotePath path) {
    return files.containsKey(path)
        ? Step.Write.edited(
            path, Optional.of(Content.utf8(files.getOrDefault(path, ""))), Content.utf8(text))
        : Step.Write.of(path, Content.utf8(text), Optional.of(spec.mode()));
  }

  private static boolean isDisabled(Spec spec, String line) {
    return line.strip().startsWith("#") && is(spec, uncommented(line));
  }

  private static String uncommented(String line) {
    return line.replaceFirst("^[\\s#]+", "");
  }

  private static boolean is(Spec spec, String line) {
    // apt reads a URL with and without its last slash alike, and warns about the second line.
    return normal(line)
        .replaceFirst("(://\\S+)/ ", "$1 ")
        .equals(normal(spec.repo()).replaceFirst("(://\\S+)/ ", "$1 "));
  }

  /** The line without a comment and with single spaces. */
  private static String normal(String line) {
    return line.replaceFirst("\\s#.*$", "").strip().replaceAll("\\s+", " ");
  }

  @Override
  public Map<String, Value> result(Spec spec, Map<RemotePath, String> files, List<Exec> ran) {
    return result(spec, files, files, ran);
  }

  @Override
  public Map<String, Value> result(
      Spec spec, Map<RemotePath, String> before, Map<RemotePath, String> after, List<Exec> ran) {
    return Value.object(
            "repo",
            spec.repo(),
            "sources_added",
            onlyIn(after, before),
            "sources_removed",
            onlyIn(before, after))
        .map();
  }

  private static List<RemotePath> onlyIn(
      Map<RemotePath, String> files, Map<RemotePath, String> others) {
    return files.keySet().stream()
        .filter(file -> !others.containsKey(file) && file.name().endsWith(".list"))
        .sorted()
        .toList();
  }

  /** The value names the files, because a removal takes the line out of all. */
  @Override
  public List<Thing> things(Spec task, Map<RemotePath, String> files) {
    Spec spec = task.expanded(files).orElseThrow();
    String value =
        files.entrySet().stream()
            .filter(file ->
                file.getValue().lines().anyMatch(line -> is(spec, line) || isDisabled(spec, line)))
            .map(file -> file.getKey().value())
            .sorted()
            .collect(Collectors.joining("\n"));
    return List.of(
        Thing.named(
                name(), "repository", normal(spec.repo()).replaceFirst("(://\\S+)/ ", "$1 "), true)
            .with(value));
  }

  @Override
  public Optional<UndoScope> undoScope(
      Spec spec, Map<RemotePath, String> before, Map<RemotePath, String> after) {
    return Optional.of(
        UndoScope.ofFiles(
            Stream.concat(before.keySet().stream(), after.keySet().stream())
                .distinct()
                .sorted()
                .filter(file -> !Objects.equals(before.get(file), after.get(file)))));
  }

  @Override
  public Probe<Restorer.Found> restore(Thing left, Thing desired) {
    return ProbedCall.restoring(
        left, this, Value.object("repo", left.name(), "state", "absent", "update_cache", false));
  }

  @Override
  public List<Lines> lines(Spec spec, Map<RemotePath, String> found, Change change) {
    if (!change.property().startsWith("repository")
        || !(plan(spec, found) instanceof Plan.Needed<Map<RemotePath, String>>(_, var expected))) {
      return List.of();
    }
    RemotePath path =
        change.property().startsWith(IN_FILE)
            ? RemotePath.of(change.property().substring(IN_FILE.length()))
            : spec.expanded(found).orElseThrow().file();
    return List.of(
        new Lines.Edited(
            path.value(),
            shown(found.getOrDefault(path, "")),
            shown(expected.getOrDefault(path, ""))));
  }

  /** Vendors put a token into the path: a long name that is not only small letters. */
  private static Bytes shown(String sources) {
    return Bytes.utf8(
        sources.replaceAll("(?<=[^/]/)(?=[a-z_-]*+[A-Z\\d])[\\w-]{16,}+(?=[/\\s])", Secret.MASK));
  }
}
