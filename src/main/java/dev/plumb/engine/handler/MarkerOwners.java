package dev.plumb.engine.handler;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.hook.ProjectCheckout;
import dev.plumb.engine.hook.RunOwner;
import dev.plumb.engine.prepare.TaskExpressions;
import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.project.playbook.Play;
import dev.plumb.remote.Step;
import dev.plumb.restore.Words;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Gives the markers of a run its owner, and decides which of those on a host are its own. One role
 * can serve two applications or stages there, with handlers of the same name. Thread-safe.
 */
public final class MarkerOwners {

  private final Optional<ProjectCheckout> checkout;
  private final TaskExpressions expressions;
  private final Supplier<Set<HostName>> inventory;
  private final Consumer<Diagnostic> warn;
  private final Set<Diagnostic> warned = ConcurrentHashMap.newKeySet();
  private final Map<Play, List<String>> traits =
      Collections.synchronizedMap(new IdentityHashMap<>());
  private @Nullable Map<String, List<Play>> playsByHandler;

  /**
   * @param checkout empty if the run has no owner; its markers are then mere names
   */
  public MarkerOwners(
      Optional<ProjectCheckout> checkout,
      TaskExpressions expressions,
      Supplier<Set<HostName>> inventory,
      Consumer<Diagnostic> warn) {
    this.checkout = checkout;
    this.expressions = expressions;
    this.inventory = inventory;
    this.warn = warn;
  }

  /** Returns the marker of a handler, with its place. */
  public String marker(TaskInstance handler, HostVars host) {
    return checkout.isEmpty()
        ? HandlerMarkers.name(handler.task())
        : place(handler, host).marker(handler.task());
  }

  private MarkerPlace place(TaskInstance handler, HostVars host) {
    return new MarkerPlace(
        traitsOf(handler.play()),
        MarkerPlace.digest(expressions.name(handler, host)),
        MarkerPlace.digest(
            List.of(
                handler.task().module(),
                handler.task().inherited().options().delegateTo(),
                handler.task().args(),
                expressions.stableValues(handler, host, _ -> true))),
        mayHaveOtherUses(handler) ? MarkerPlace.digest(handler.use()) : "");
  }

  static boolean mayHaveOtherUses(TaskInstance handler) {
    Play play = handler.play();
    return !handler.roleUses().isEmpty()
        && (handler.isAddedDuringRun()
            || play.tasks().stream().anyMatch(task -> task.includesRole())
            || play.handlers().stream()
                .anyMatch(other ->
                    other.name().equals(handler.task().name())
                        && !other.location().role().equals(handler.task().location().role())));
  }

  private List<String> traitsOf(Play play) {
    return traits.computeIfAbsent(
        play,
        _ -> {
          ProjectCheckout project = checkout.orElseThrow();
          List<String> places =
              project.plays().stream()
                  .map(Play::place)
                  .filter(each -> each.source().name().equals(play.place().source().name()))
                  .map(Place::toString)
                  .distinct()
                  .toList();
          return Stream.of(
                  project.fileOf(play),
                  play.name(),
                  play.vars(),
                  places.indexOf(play.place().toString()))
              .map(MarkerPlace::digest)
              .toList();
        });
  }

  /** Returns the plays by the names of their handlers' markers, and those with includes by "". */
  private synchronized Map<String, List<Play>> playsByHandler() {
    List<Play> all = checkout.map(ProjectCheckout::plays).orElse(List.of());
    if (playsByHandler == null) {
      Map<String, List<Play>> found = new HashMap<>();
      for (Play play : all) {
        Stream.concat(
                play.handlers().stream().map(HandlerMarkers::name),
                Stream.of("")
                    .filter(
                        _ -> play.tasks().stream().anyMatch(task -> task.include().isPresent())))
            .distinct()
            .forEach(name -> found.computeIfAbsent(name, _ -> new ArrayList<>()).add(play));
      }
      playsByHandler = found;
    }
    return playsByHandler;
  }

  /** Returns whether a play of the run shows a handler with this name of a marker. */
  boolean hasHandler(String name) {
    return playsByHandler().containsKey(name);
  }

  /** Returns the plays that may have a handler. Those with includes have more than they show. */
  private List<Play> playsWith(TaskInstance handler, boolean mayBeIncluded) {
    List<Play> named =
        playsByHandler().getOrDefault(HandlerMarkers.name(handler.task()), List.of());
    return !mayBeIncluded && handler.play().handlers().contains(handler.task())
        ? named
        : Stream.concat(named.stream(), playsByHandler().getOrDefault("", List.of()).stream())
            .toList();
  }

  /** Returns whether the name of a handler's marker may stand for others of the run too. */
  boolean isAmbiguous(TaskInstance handler) {
    return checkout.isPresent()
        && ((handler.task().name() instanceof Value.Text name && name.template())
            || playsWith(handler, false).size() > 1
            || mayHaveOtherUses(handler));
  }

  /** Returns whether no other play of the run is more like the one in a marker. */
  boolean isOfPlay(String marker, TaskInstance handler) {
    return checkout.isEmpty()
        || MarkerPlace.of(marker)
            .map(place ->
                isMostLike(place, handler.play(), playsWith(handler, !place.use().isEmpty())))
            .orElse(true);
  }

  private boolean isMostLike(MarkerPlace place, Play play, List<Play> among) {
    int own = place.likeness(traitsOf(play));
    return among.stream().allMatch(other -> place.likeness(traitsOf(other)) <= own);
  }

  /** Returns whether a marker has the rendered name of a handler. */
  boolean hasNameOf(String marker, TaskInstance handler, HostVars host) {
    return MarkerPlace.of(marker)
        .filter(place -> place.name().equals(MarkerPlace.digest(expressions.name(handler, host))))
        .isPresent();
  }

  /** Returns whether a marker was written for a handler that does the same. */
  boolean hasActionOf(String marker, TaskInstance handler, HostVars host) {
    return checkout.isPresent()
        && MarkerPlace.of(marker)
            .filter(stored -> stored.action().equals(place(handler, host).action()))
            .isPresent();
  }

  /** Returns whether a marker was written for the use of a role that has this handler. */
  boolean hasUseOf(String marker, TaskInstance handler) {
    return MarkerPlace.of(marker)
        .filter(stored -> stored.use().equals(MarkerPlace.digest(handler.use())))
        .isPresent();
  }

  void warnOfSkipped(TaskInstance handler, HostVars host) {
    warnOnce(
        Diagnostic.warning(
            "Pending handler skipped",
            handler.task().location().place(),
            "An earlier apply has left \"%s\" pending on %s, but a condition now skips it with its role. Do its work by hand if the role's change needs it."
                .formatted(expressions.name(handler, host), host.host())));
  }

  void warnOfUnwritten(HostName host) {
    warnOnce(
        Diagnostic.warning(
            "Pending handler not stored",
            Place.NONE,
            "The directory handlers in /var/lib/plumb, or in the state directory of the task's user, cannot be written on %s. Its disk may be full. If this run ends before its handlers, do their work by hand."
                .formatted(host)));
  }

  /** Warns of a marker that no handler has taken, unless another play is more like its own. */
  void warnIfLost(String file, String content, Play play, HostVars host) {
    boolean isOwn =
        checkout.isPresent()
            && content.equals(content(host.host()))
            && MarkerPlace.of(file)
                .filter(stored -> isMostLike(stored, play, checkout.get().plays()))
                .isPresent();
    if (isOwn) {
      warnOnce(
          Diagnostic.warning(
              "Pending handler is gone",
              play.place(),
              "An earlier apply has left \"%s\" pending on %s, and this run has no such handler. If it is gone for good, do its work by hand, and delete handlers/%s* in /var/lib/plumb, or in the state directory of the task's user."
                  .formatted(
                      HandlerMarkers.label(HandlerMarkers.name(file)),
                      host.host(),
                      HandlerMarkers.name(file))));
    }
  }

  /** Returns the files of markers on a host. */
  public List<String> files(HostName host, Collection<String> markers) {
    return notes(host, markers).stream().map(note -> note.split(" ", 2)[0]).toList();
  }

  public Step write(HostName host, Collection<String> markers) {
    return HandlerMarkers.write(notes(host, markers));
  }

  private String content(HostName host) {
    RunOwner owner = checkout.orElseThrow().owner();
    return Words.join(owner.project(), owner.inventory(), owner.playbook(), host.value());
  }

  private static String id(String content) {
    return Bytes.utf8(content).sha256().hex().substring(0, 8);
  }

  private List<String> notes(HostName host, Collection<String> markers) {
    if (checkout.isEmpty()) {
      return markers.stream().distinct().toList();
    }
    String content = content(host);
    String id = id(content);
    return markers.stream().map(marker -> marker + "@" + id + " " + content).distinct().toList();
  }

  /**
   * Returns whether a file of a marker asks this run for a handler of its name.
   *
   * @param content a file without an owner is for whoever comes first, unless it only accompanies
   *     others
   */
  boolean isOwn(String file, String content, TaskInstance handler, HostVars host) {
    Optional<MarkerPlace> stored = MarkerPlace.of(file);
    if (stored.isEmpty()) {
      return content.isEmpty();
    }
    if (content.isEmpty() && checkout.isPresent()) {
      // A full disk had room only for the name of the file.
      return file.endsWith("@" + id(content(host.host()))) || hasActionOf(file, handler, host);
    }
    List<String> words;
    try {
      words = Words.split(content);
    } catch (IllegalArgumentException _) {
      words = List.of();
    }
    return checkout.isEmpty()
        || words.size() < 4
        || isOwn(
            file,
            new RunOwner(words.get(0), words.get(1), words.get(2)),
            words.get(3),
            handler,
            host);
  }

  private boolean isOwn(
      String file, RunOwner owner, String ownerHost, TaskInstance handler, HostVars host) {
    ProjectCheckout project = checkout.orElseThrow();
    MarkerPlace stored = MarkerPlace.of(file).orElseThrow();
    MarkerPlace own = place(handler, host);
    boolean isSameAction = stored.action().equals(own.action());
    boolean isSameHost = ownerHost.equals(host.host().value());
    if (project.isOtherInventory(owner.inventory())
        || (!isSameHost
            && HostName.isValid(ownerHost)
            && inventory.get().contains(new HostName(ownerHost)))) {
      return false;
    }
    if (!project.identities().contains(owner.project())) {
      // Copies of a project without a name and without git know each other only by their files.
      return isSameAction
          && isSameHost
          && owner.playbook().equals(project.playbook())
          && stored.hasFileOf(own);
    }
    // Playbooks can import one file with different variables.
    boolean isSamePlay =
        stored.hasFileOf(own)
            && (stored.hasVariablesOf(own)
                || List.of(project.playbook().split(",")).contains(project.fileOf(handler.play())));
    boolean isSamePlaybook = isSamePlay || project.runs(owner.playbook());
    if (isSamePlaybook && isSameHost && !project.lacksInventory(owner.inventory())) {
      return true;
    }
    // After a rename, the handler that would do the same takes the marker over.
    boolean isRenamed = isSamePlaybook || !project.hasPlaybooks(owner.playbook());
    if (isRenamed != isSameAction) {
      warnOfPending(file, owner, ownerHost, handler, host);
    }
    return isRenamed && isSameAction;
  }

  private void warnOfPending(
      String file, RunOwner owner, String ownerHost, TaskInstance handler, HostVars host) {
    Diagnostic warning =
        Diagnostic.warning(
            "Handler pending for another run",
            Place.NONE,
            Redaction.withoutControls(
                "An apply of %s%s has left \"%s\" pending on %s, and this run leaves it. Apply that playbook. If it has no such handler any more, do its work by hand, and delete handlers/%s in /var/lib/plumb, or in the state directory of the task's user."
                    .formatted(
                        owner.playbook(),
                        owner.inventory().isEmpty()
                            ? ""
                            : " with the inventory " + owner.inventory(),
                        expressions.name(handler, host),
                        ownerHost,
                        file)));
    warnOnce(warning);
  }

  void warnOnce(Diagnostic warning) {
    if (warned.add(warning)) {
      warn.accept(warning);
    }
  }
}
