package dev.plumb.protect.undo;

import dev.plumb.engine.prepare.TaskKind;
import dev.plumb.module.outage.ServiceOrder;
import dev.plumb.project.playbook.Task;
import dev.plumb.protect.outage.KnownService;
import dev.plumb.protect.undo.MadeChange.Lasting;
import dev.plumb.protect.undo.UndoSelection.Extent;
import dev.plumb.restore.Thing;
import dev.plumb.shell.SimpleCommand;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Chooses what an automatic undo takes back on one failed host: first the changes that lead to what
 * is broken, and more only if that has not helped. The rules are those of docs/guide/safe-apply.md.
 */
final class UndoChoice {

  /** The programs that decide on a login. */
  private static final Pattern WAY_IN =
      Pattern.compile(
          "\\b(sshd?|pam|nft(ables)?|ip6?tables(_state)?|ufw|firewalld|netfilter|fail2ban)\\b");

  /**
   * What worked before the run, and does not now.
   *
   * @param services those that are down, by their titles or names
   * @param stopped those among them that the failure has left stopped
   * @param others the sites, health checks and tests
   */
  record Damage(
      Set<String> services,
      Set<String> stopped,
      Set<String> others,
      boolean login,
      boolean firewall) {

    static final Damage NONE = new Damage(Set.of(), Set.of(), Set.of(), false, false);

    Set<String> all() {
      Set<String> all = new HashSet<>(services);
      all.addAll(others);
      all.addAll(login || firewall ? Set.of("the way in") : Set.of());
      return all;
    }

    boolean has(KnownService service) {
      return services.contains(service.status().title())
          || !Collections.disjoint(services, service.status().names());
    }
  }

  static final String TEST = "a test of the playbook";

  private final HostChanges made;
  private final List<MadeChange> changes;

  /** The lasting changes of other hosts, such as that of a database. */
  private final List<MadeChange> foreign;

  private final Supplier<List<KnownService>> services;
  private final Set<UndoSelection> tried = new HashSet<>();
  private final Set<MadeChange> undone = new HashSet<>();
  private @Nullable Causes causes;
  private String reason = "they do not lead to what has failed";

  UndoChoice(HostChanges made, List<MadeChange> foreign, Supplier<List<KnownService>> services) {
    this.made = made;
    this.changes = made.all.stream().filter(each -> each.kind != TaskKind.PERMANENT).toList();
    this.foreign = foreign;
    this.services = services;
  }

  /** The first call must follow the comparison of services, and precede their undo. */
  Causes causes() {
    if (causes == null) {
      causes = new Causes(made, services.get());
    }
    return causes;
  }

  /** Completes "the host keeps changes, because". */
  String reason() {
    return reason;
  }

  /**
   * Notes an attempt that has mended nothing.
   *
   * @param leftOut a task that it has not repeated
   */
  void failed(Optional<String> leftOut) {
    reason = leftOut.map("an undo does not repeat "::concat).orElse("an undo did not help");
  }

  void succeeded(UndoSelection attempt) {
    undone.addAll(attempt.changes());
  }

  /** Returns a test for the titles of the services whose files an attempt restores. */
  Predicate<String> titles(UndoSelection attempt) {
    return title ->
        attempt.is(Extent.WHOLE)
            || attempt.changes().stream()
                .filter(each -> each.isRestorable)
                .flatMap(each -> causes().of(each).stream())
                .anyMatch(each -> each.status().title().equals(title));
  }

  /** Returns all but what must stay. */
  UndoSelection whole() {
    return UndoSelection.of(changes, Extent.WHOLE)
        .with(changes.stream().anyMatch(each -> each.isOfPrune), Extent.STOPS);
  }

  /** Returns the whole run, as the user has requested. */
  UndoSelection all() {
    return UndoSelection.of(made.all, Extent.WHOLE, Extent.REVOCATIONS, Extent.STOPS);
  }

  /**
   * Returns the next attempt, if one is left.
   *
   * @param isLast whether all stages have looked at the host
   * @param hasSuccessor whether the run has started a new service, which may replace a stopped one
   * @param canAskAgain whether each broken thing can show that an attempt has not helped
   */
  Optional<UndoSelection> next(
      Damage damage, boolean isLast, boolean hasSuccessor, boolean canAskAgain) {
    List<Supplier<Stream<UndoSelection>>> attempts = new ArrayList<>();
    if (damage.login() || damage.firewall()) {
      attempts.add(() ->
          Stream.of(UndoSelection.of(changes.stream().filter(UndoChoice::isOfWayIn).toList())));
    }
    if (damage.login()) {
      // Without a login, nobody could mend anything else.
      attempts.add(() -> Stream.of(whole(), all()));
    }
    boolean isWayInBroken = damage.login() || WAY_IN.matcher(damage.services().toString()).find();
    // It needs the causes, which are known only after the comparison of services.
    Supplier<Set<MadeChange>> bans = () -> isWayInBroken ? Set.of() : withCauses(loadedRules());
    if (!damage.services().isEmpty()) {
      attempts.add(() ->
          ofServices(damage).stream()
              .flatMap(all ->
                  smallerFirst(
                      all,
                      List.of(union(bound(), bans.get()), bans.get()),
                      Collections.disjoint(all.changes(), bans.get())
                          ? all
                          : all.with(true, Extent.ON_TRIAL))));
    }
    if ((isLast || !tried.isEmpty())
        && !(damage.services().isEmpty() && damage.others().isEmpty())) {
      attempts.add(() -> ofProxies(damage).stream());
      attempts.add(() ->
          ofRest(damage).stream()
              .flatMap(rest ->
                  rest.is(Extent.STOPS)
                      ? Stream.of(rest)
                      : smallerFirst(
                          rest,
                          List.of(union(bans.get(), canAskAgain ? ofNewServices() : Set.of())),
                          rest.with(hasSuccessor && !damage.others().isEmpty(), Extent.STOPS))));
      // A site also depends on files that its server's unit does not name, such as its pages.
      attempts.add(() ->
          ofRest(damage).stream()
              .filter(rest ->
                  !Set.of(TEST).containsAll(damage.others())
                      && !rest.changes().containsAll(unattributed()))
              .map(rest ->
                  new UndoSelection(
                      union(rest.changes(), unattributed()), rest.extent(), rest.revived())));
      attempts.add(() -> ofAccessFiles(damage).stream());
    }
    return attempts.stream()
        .flatMap(Supplier::get)
        .filter(each ->
            tried.isEmpty()
                || each.is(Extent.REVOCATIONS)
                || each.changes().stream()
                    .anyMatch(one -> one.isRestorable && !undone.contains(one)))
        .map(each ->
            new UndoSelection(union(each.changes(), undone), each.extent(), damage.stopped()))
        .map(each -> each.with(isWayInBroken, Extent.LOGIN))
        .filter(each ->
            tried.stream()
                .noneMatch(old ->
                    old.changes().equals(each.changes()) && old.extent().equals(each.extent())))
        .findFirst()
        .filter(tried::add);
  }

  private static Set<MadeChange> union(Collection<MadeChange> some, Collection<MadeChange> others) {
    return Stream.concat(some.stream(), others.stream()).collect(Collectors.toSet());
  }

  private static boolean isOfWayIn(MadeChange change) {
    Task task = change.task.task();
    return WAY_IN
        .matcher(
            task.module()
                + " "
                + SimpleCommand.in(List.of(change.commandLine + "\n")).stream()
                    .flatMap(each -> each.program().stream())
                    .filter(name -> !name.equals("ssh"))
                    .toList()
                + " "
                + change.paths
                + change.inputs
                + change.orders.stream().map(ServiceOrder::words).toList())
        .find();
  }

  private Optional<UndoSelection> ofServices(Damage damage) {
    Set<KnownService> group =
        causes().sharing(causes().services().stream().filter(damage::has).toList());
    Set<MadeChange> leading = leadingTo(group);
    boolean hasFiles =
        leading.stream()
            .anyMatch(each ->
                !each.paths.isEmpty() || (each.isRestorable && each.kind != TaskKind.REPEATABLE));
    if (!hasFiles && lasting(Lasting.YES).isEmpty()) {
      leading.addAll(unattributed());
    }
    List<KnownService> working = working(group, damage);
    if (isBlockedByMigration(group) || (!working.isEmpty() && isBlockedByLasting())) {
      return Optional.empty();
    }
    return Optional.of(
        UndoSelection.of(leading)
            .with(
                (!working.isEmpty() || !hasFiles)
                    && lasting(Lasting.HIDDEN).isPresent()
                    && leading.stream().anyMatch(each -> !each.paths.isEmpty()),
                Extent.ON_TRIAL));
  }

  /** Returns an attempt without each of some sets in turn, and then its last form. */
  private static Stream<UndoSelection> smallerFirst(
      UndoSelection all, List<Set<MadeChange>> spared, UndoSelection last) {
    return Stream.concat(
        spared.stream().flatMap(some -> without(all, some).stream()), Stream.of(last));
  }

  /** Returns a smaller attempt, unless it is the same or has no file left. */
  private static Optional<UndoSelection> without(UndoSelection all, Set<MadeChange> spared) {
    Set<MadeChange> rest = new HashSet<>(all.changes());
    return Optional.of(rest)
        .filter(some ->
            some.removeAll(spared)
                && some.stream().anyMatch(each -> each.isRestorable && !each.paths.isEmpty()))
        .map(some -> new UndoSelection(some, all.extent(), all.revived()));
  }

  /**
   * Returns the files of what stays, such as the password of a rotation or the code of a migration.
   */
  private Set<MadeChange> bound() {
    Set<MadeChange> found = new HashSet<>();
    for (MadeChange change : Stream.concat(made.all.stream(), foreign.stream()).toList()) {
      if ((change.lasting == Lasting.YES || change.kind == TaskKind.PERMANENT) && !change.isVoid) {
        found.addAll(causes().before(change));
        changes.stream().filter(each -> each.hasSecret && change.hasSecret).forEach(found::add);
      }
    }
    found.removeIf(each -> !each.isRestorable);
    return found;
  }

  private Set<MadeChange> withCauses(Stream<MadeChange> some) {
    return some.flatMap(each -> Stream.concat(Stream.of(each), causes().before(each).stream()))
        .collect(Collectors.toSet());
  }

  /** Returns the changes that have started a service which did not run, and their files. */
  private Set<MadeChange> ofNewServices() {
    List<MadeChange> starts = changes.stream().filter(each -> each.startsService).toList();
    return union(
        starts,
        leadingTo(
            starts.stream()
                .flatMap(each -> causes().of(each).stream())
                .collect(Collectors.toSet())));
  }

  /** A site can fail by its proxy, whose files no lasting change binds. */
  private Optional<UndoSelection> ofProxies(Damage damage) {
    Set<KnownService> proxies =
        causes().services().stream()
            .filter(each ->
                each.isProxy()
                    && causes().sharing(List.of(each)).stream().allMatch(KnownService::isProxy))
            .collect(Collectors.toSet());
    Set<MadeChange> leading = leadingTo(proxies);
    boolean hasOthers =
        changes.stream().anyMatch(each -> each.isRestorable && !leading.contains(each));
    return Optional.of(UndoSelection.of(leading).with(hasOthers, Extent.ON_TRIAL))
        .filter(
            _ -> !damage.others().isEmpty() && leading.stream().anyMatch(each -> each.isRestorable))
        .filter(_ -> lasting(Lasting.HIDDEN).isPresent());
  }

  /** Returns what may lead to something broken, although no evidence shows that. */
  private Optional<UndoSelection> ofRest(Damage damage) {
    Set<KnownService> all = Set.copyOf(causes().services());
    if (isBlockedByMigration(all)) {
      return Optional.empty();
    }
    if (lasting(Lasting.YES).isEmpty()) {
      return Optional.of(
          whole()
              .with(
                  lasting(Lasting.HIDDEN).or(() -> loadedRules().findFirst()).isPresent(),
                  Extent.ON_TRIAL));
    }
    Set<Set<KnownService>> groups =
        working(all, damage).stream()
            .map(each -> causes().sharing(List.of(each)))
            .filter(group -> leadingTo(group).stream().anyMatch(each -> !each.paths.isEmpty()))
            .collect(Collectors.toSet());
    // A test may ask for too little to show what a former file does beside a new database.
    boolean isBound =
        damage.others().equals(Set.of(TEST))
            && Stream.concat(made.all.stream(), foreign.stream())
                .anyMatch(each -> each.kind == TaskKind.BINDING && !each.isVoid);
    if (isBound || groups.size() > (damage.others().isEmpty() ? 0 : 1)) {
      boolean _ = isBlockedByLasting();
      return Optional.empty();
    }
    UndoSelection rest =
        damage.others().isEmpty()
            ? UndoSelection.of(unattributed())
            : groups.stream()
                .findFirst()
                .map(group -> UndoSelection.of(leadingTo(group)))
                .orElse(whole());
    return Optional.of(rest.with(true, Extent.ON_TRIAL));
  }

  /** A daemon can fail at a file such as pg_hba.conf. */
  private Optional<UndoSelection> ofAccessFiles(Damage damage) {
    Set<KnownService> down =
        causes().services().stream().filter(damage::has).collect(Collectors.toSet());
    List<MadeChange> leading =
        leadingTo(down).stream()
            .filter(
                each -> each.paths.stream().anyMatch(use -> Thing.grantsAccess(use.path().value())))
            .filter(undone::contains)
            .toList();
    return Optional.of(UndoSelection.of(leading, Extent.REVOCATIONS, Extent.ON_TRIAL))
        .filter(_ -> !leading.isEmpty());
  }

  /** Returns the whole run after a failed task, unless a part of it would stay or is at work. */
  Optional<UndoSelection> ofUnfinished() {
    if (lasting(Lasting.PERHAPS).isPresent()) {
      reason = "an undo cannot take back " + lasting(Lasting.PERHAPS).get().description;
      return Optional.empty();
    }
    Optional<MadeChange> rules = loadedRules().findFirst();
    if (rules.isPresent()) {
      reason = rules.get().description + " may have taken access away";
      return Optional.empty();
    }
    if (!made.mayHaveFailedAtTest || lasting(Lasting.HIDDEN).isPresent()) {
      Optional<KnownService> working =
          causes().services().stream()
              .filter(each ->
                  each.works()
                      && leadingTo(Set.of(each)).stream().anyMatch(one -> one.isRestorable))
              .findFirst();
      if (working.isPresent()) {
        reason = working.get().status().title() + " works with them";
        return Optional.empty();
      }
    }
    return Optional.of(whole());
  }

  /** Returns the changes that have put rules for the way in into effect. They may ban somebody. */
  private Stream<MadeChange> loadedRules() {
    return changes.stream()
        .filter(each -> isOfWayIn(each) && !each.isVoid && !each.task.equals(made.lastFailed))
        .filter(each -> each.kind == TaskKind.REPEATABLE || !each.things.isEmpty());
  }

  private Set<MadeChange> leadingTo(Set<KnownService> some) {
    Set<MadeChange> leading = causes().leadingTo(some);
    leading.removeIf(each -> each.kind == TaskKind.PERMANENT);
    return leading;
  }

  /**
   * Returns the changes that lead to no known service, with the restarts that may have loaded them.
   */
  private List<MadeChange> unattributed() {
    List<MadeChange> found = changes.stream().filter(each -> causes().of(each).isEmpty()).toList();
    return found.stream().noneMatch(each -> each.isRestorable)
        ? List.of()
        : changes.stream()
            .filter(each ->
                causes().of(each).isEmpty()
                    || (!each.isRestorable
                        && each.kind == TaskKind.REPEATABLE
                        && !causes().followsAnother(each)))
            .toList();
  }

  private static List<KnownService> working(Set<KnownService> among, Damage damage) {
    return among.stream()
        .filter(each -> each.works() && !each.isProxy() && !damage.has(each))
        .toList();
  }

  private Optional<MadeChange> lasting(Lasting least) {
    return made.first(least).or(() -> foreign.stream().findFirst());
  }

  private boolean isBlockedByLasting() {
    Optional<MadeChange> first = lasting(Lasting.YES);
    first.ifPresent(each -> reason = "an undo cannot take back " + each.description);
    return first.isPresent();
  }

  /** A migration of which it is not known whose it is may be anybody's. */
  private boolean isBlockedByMigration(Set<KnownService> group) {
    for (MadeChange change : Stream.concat(made.all.stream(), foreign.stream()).toList()) {
      if (change.kind == TaskKind.MIGRATION && !change.isVoid) {
        Set<KnownService> own = causes().of(change);
        if (own.isEmpty() || !Collections.disjoint(own, group)) {
          reason = "nothing goes back across " + change.description;
          return true;
        }
      }
    }
    return false;
  }
}
