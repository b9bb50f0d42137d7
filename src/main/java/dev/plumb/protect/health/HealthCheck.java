package dev.plumb.protect.health;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.RunHooks;
import dev.plumb.engine.Stage;
import dev.plumb.engine.event.HealthAfterUndo;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.task.TaskContext;
import dev.plumb.module.internal.WebAnswers;
import dev.plumb.project.playbook.Play;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.protect.outage.HostCheck;
import dev.plumb.protect.outage.JudgedBatch;
import dev.plumb.protect.outage.OutageCheck;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The project's health playbook: each of its tasks that passed before a run must pass after it. */
public final class HealthCheck implements HostCheck {

  /** How long a service that was just restarted gets to answer. */
  private static final Duration PATIENCE = Duration.ofSeconds(15);

  /** The same for a site whose application may still load. Its task has no retries to set. */
  private static final Duration START_PATIENCE = Duration.ofSeconds(60);

  private static final int MAX_PAUSE_SECONDS = 8;

  private static final HostName LOCALHOST = new HostName("localhost");

  /**
   * The answer to a task, to an item of its loop, or of a site that it has found.
   *
   * @param key is the same in each run of an unchanged playbook
   */
  private record Answer(
      String key, TaskResult result, boolean hasFailed, Optional<WebAnswers.Site> site) {
    String name() {
      return result.title() + site.map(each -> " (" + each.title() + ")").orElse("");
    }

    String title() {
      return "health check \"" + name() + "\"";
    }

    /** A site can also be in between, as in maintenance. */
    boolean hasPassed() {
      return !hasFailed && site.map(WebAnswers.Site::works).orElse(true);
    }

    Duration patience() {
      return site.filter(each -> each.mayBeStarting() || each.cause() == WebAnswers.Cause.NO_SERVER)
              .isPresent()
          ? START_PATIENCE
          : PATIENCE;
    }
  }

  private final EngineRun run;
  private final TaskContext context;
  private final OutageCheck outages;
  private final Predicate<HostRun> isChanged;
  private final List<Playbook> playbooks;
  private final Map<HostName, Set<String>> passed = new ConcurrentHashMap<>();

  private final Set<HostName> reported = new HashSet<>();

  /** For each undone host, whether its health checks have passed since, by their keys. */
  private final Map<HostName, Map<String, Boolean>> sinceUndo = new HashMap<>();

  /** By key: the latest answers that have failed, although they did not pass before either. */
  private final Map<String, Answer> neverPassed = new LinkedHashMap<>();

  private final SiteChanges sites;
  private final SitePlays sitePlays;

  /** The keys in {@link #sinceUndo} that are those of sites. */
  private final Set<String> sitesSinceUndo = new HashSet<>();

  /** By the key of a task: the warning about its sites, as they were when last asked. */
  private final Map<String, Diagnostic> remarks = new LinkedHashMap<>();

  /**
   * @param isChanged whether this run or an interrupted one has changed a host
   */
  public HealthCheck(EngineRun run, Predicate<HostRun> isChanged) {
    this.outages = run.feature(OutageCheck.class);
    this.isChanged = isChanged;
    this.playbooks = run.hooks().health();
    this.run = run;
    this.context = run.shared().tasks();
    this.sites = new SiteChanges(run);
    this.sitePlays = new SitePlays(run);
  }

  /** Finds out what passes before the first change. */
  @Override
  public void begin() {
    sitePlays.begin();
    for (Answer answer : ask(Optional.empty())) {
      if (answer.hasFailed()) {
        neverPassed.put(answer.key(), answer);
      } else if (answer.hasPassed()) {
        addPassed(answer.result().host(), List.of(answer.key()));
      }
    }
    run.inventory().forgetAdditions();
  }

  /** Returns the keys of what has passed on a host and on the control machine. */
  public Set<String> passed(HostName host) {
    Set<String> all = new TreeSet<>(passed.getOrDefault(host, Set.of()));
    all.addAll(passed.getOrDefault(LOCALHOST, Set.of()));
    return all;
  }

  /** Adds what has passed before an earlier run that this one continues. */
  public void resume(HostName host, List<String> keys) {
    addPassed(host, keys);
    addPassed(LOCALHOST, keys);
  }

  private void addPassed(HostName host, List<String> keys) {
    passed.computeIfAbsent(host, _ -> ConcurrentHashMap.newKeySet()).addAll(keys);
  }

  private boolean isRegression(Answer answer) {
    return answer.hasFailed()
        && passed.getOrDefault(answer.result().host(), Set.of()).contains(answer.key());
  }

  @Override
  public void inspect(JudgedBatch batch) {
    awaitCanaries(batch);
    List<HostRun> changed =
        batch.finished().stream()
            .filter(host -> !host.isUnreachable() && !sinceUndo.containsKey(host.name()))
            .filter(isChanged)
            .toList();
    List<HostName> asked = new ArrayList<>(EngineRun.names(changed));
    if (batch.precedesReturn()) {
      // Other checks may need the balancer.
      compare(
          Optional.of(asked),
          sites.isEmpty() ? List.of() : changed,
          batch.play(),
          answer -> answer.site().isPresent());
      return;
    }
    if (batch.isLast().test(LOCALHOST)) {
      // The control machine may ask the hosts from outside.
      asked.add(LOCALHOST);
    }
    if (batch.endsRun()) {
      sites.endPlays();
    }
    compare(Optional.of(asked).filter(_ -> !batch.endsRun()), changed, batch.play(), _ -> true);
  }

  /** The comparison has not waited for a release that runs under another process manager. */
  private void awaitCanaries(JudgedBatch batch) {
    Duration rest = batch.settle().time().minusNanos(System.nanoTime() - batch.began());
    if (batch.isCanary()
        && rest.isPositive()
        && batch.hosts().stream().noneMatch(HostRun::isFailed)
        && batch.finished().stream().anyMatch(host -> !passed(host.name()).isEmpty())) {
      batch
          .finished()
          .forEach(host ->
              context.events().publishBusy(host.name(), "waiting before its health checks"));
      context.sessions().pause(rest);
    }
  }

  /**
   * Asks again, and reports what has stopped or begun to work.
   *
   * @param only the hosts whose answers count; empty for all
   * @param suspects one of them is at fault for its own answers, and all for those of other hosts
   */
  private void compare(
      Optional<List<HostName>> only, List<HostRun> suspects, Play play, Predicate<Answer> counts) {
    if (suspects.isEmpty() || context.interruption().isRequested()) {
      return;
    }
    long began = System.nanoTime();
    List<Answer> answers = askAgain(only).stream().filter(counts).toList();
    for (int pause = 1;
        deserveRetry(answers, pause == 1 ? 0 : System.nanoTime() - began);
        pause = Math.min(2 * pause, MAX_PAUSE_SECONDS)) {
      context.sessions().pause(Duration.ofSeconds(pause));
      // A task may have failed for lack of the facts or results of other hosts.
      answers =
          askAgain(Optional.empty()).stream()
              .filter(counts)
              .filter(
                  answer -> only.map(hosts -> hosts.contains(answer.result().host())).orElse(true))
              .toList();
    }

    Set<List<Object>> told = new HashSet<>();
    for (Answer answer : context.interruption().isRequested() ? List.<Answer>of() : answers) {
      HostName host = answer.result().host();
      neverPassed.remove(answer.key());
      Optional.ofNullable(sinceUndo.get(host))
          .ifPresent(own -> own.put(answer.key(), answer.hasPassed()));
      if (sinceUndo.containsKey(host) && answer.site().isPresent()) {
        sitesSinceUndo.add(answer.key());
      }
      if (answer.hasPassed()) {
        outages.recovered(host, answer.title());
      } else if (!isRegression(answer)) {
        neverPassed.put(answer.key(), answer);
      } else if (!outages.isDown(host, answer.title())) {
        List<HostRun> own = suspects.stream().filter(each -> each.name().equals(host)).toList();
        List<HostRun> atFault = own.isEmpty() ? suspects : own;
        // Several names and ports often have one cause, and the summary lists them all.
        if (answer.site().filter(site -> !told.add(List.of(host, site.describe()))).isPresent()) {
          outages.omitWarning(host, answer.title());
        }
        outages.report(
            host,
            answer.title(),
            problem(answer, "Health check failed", "passed before the run, and fails now"),
            "health",
            atFault,
            play);

        reported.add(host);
      } else if (sinceUndo.containsKey(host) && answer.site().isPresent()) {
        outages.blameAlso(
            host,
            answer.title(),
            problem(answer, "Health check failed", "still fails after the undo of that host"),
            otherCauses(answer),
            play);
      }
    }
  }

  /** A site may need another host, but hardly one that serves the same site. */
  private List<HostRun> otherCauses(Answer answer) {
    return run.shared().hosts().all().stream()
        .filter(isChanged)
        .filter(host ->
            !host.isUnreachable() && !sites.serves(host.name(), answer.site().orElseThrow()))
        .toList();
  }

  private boolean deserveRetry(List<Answer> answers, long waitedNanos) {
    return !context.interruption().isRequested()
        && answers.stream()
            .anyMatch(each -> isRegression(each) && waitedNanos < each.patience().toNanos());
  }

  /** Asks the undone hosts again, and all whose answers have been reported. */
  @Override
  public void afterUndo(List<HostRun> undone, JudgedBatch batch) {
    List<HostRun> hosts = undone.stream().filter(isChanged).toList();
    List<HostName> asked =
        Stream.concat(EngineRun.names(hosts).stream(), reported.stream()).toList();
    hosts.forEach(host -> sinceUndo.put(host.name(), new HashMap<>()));
    compare(Optional.of(asked), hosts, batch.play(), _ -> true);
  }

  /** Returns whether a check that a host has passed before still fails after its undo. */
  public boolean stillFails(HostName host) {
    return sinceUndo.getOrDefault(host, Map.of()).entrySet().stream()
        .anyMatch(each -> !each.getValue() && hasPassedBefore(host, each.getKey()));
  }

  /** Returns whether a site that a host has served before answers after its undo. */
  public boolean servesAgain(HostName host) {
    return sinceUndo.getOrDefault(host, Map.of()).entrySet().stream()
        .filter(each -> each.getValue() && sitesSinceUndo.contains(each.getKey()))
        .anyMatch(each -> hasPassedBefore(host, each.getKey()));
  }

  private boolean hasPassedBefore(HostName host, String key) {
    return passed.getOrDefault(host, Set.of()).contains(key);
  }

  /** Returns the answers of a host after its undo; empty if the playbook has no question for it. */
  public Optional<HealthAfterUndo> finding(HostName host) {
    Collection<Boolean> answers = sinceUndo.getOrDefault(host, Map.of()).values();
    return answers.isEmpty() && passed.getOrDefault(host, Set.of()).isEmpty()
        ? Optional.empty()
        : Optional.of(new HealthAfterUndo(Collections.frequency(answers, true), answers.size()));
  }

  /** Names the tasks that protect nothing, each on one of its hosts, and the doubtful sites. */
  public void warnOfNeverPassed() {
    remarks.values().forEach(context.events()::warn);
    Set<Place> named = new HashSet<>();
    neverPassed.values().stream()
        .filter(answer -> answer.site().isEmpty() && named.add(answer.result().place()))
        .forEach(answer ->
            context
                .events()
                .warn(
                    problem(answer, "Health check does not pass", "fails, as before the run")
                        .asWarning()));
  }

  private static Diagnostic problem(Answer answer, String summary, String predicate) {
    TaskResult result = answer.result();
    return Diagnostic.error(
        summary,
        result.place().withoutText(),
        "\"%s\" on %s %s.%s"
            .formatted(
                answer.name(),
                result.host(),
                predicate,
                result
                    .problem()
                    .map(why -> "\n" + why.summary() + ": " + why.detail())
                    .or(() ->
                        answer
                            .site()
                            .map(site ->
                                "\n"
                                    + site.describe()
                                    + ". If the playbook means that, apply it once with --no-safe."))
                    .orElse("")));
  }

  /** After a change, a mistake in the playbook must not end the run before its undo. */
  private List<Answer> askAgain(Optional<List<HostName>> only) {
    try {
      return ask(only);
    } catch (BadInputException e) {
      Diagnostic why =
          e.diagnostics().stream().filter(Diagnostic::isError).findFirst().orElseThrow();
      context
          .events()
          .warn(
              Diagnostic.warning(
                  "Health not checked",
                  why.place().withoutText(),
                  why.summary() + ": " + why.detail()));
      return List.of();
    }
  }

  private List<Answer> ask(Optional<List<HostName>> only) {
    List<Playbook> all = Stream.concat(playbooks.stream(), sitePlays.of(only).stream()).toList();
    if (all.isEmpty()) {
      return List.of();
    }
    HealthRules rules = new HealthRules();
    Stage stage =
        Stage.of(sink ->
            run.beside(
                    all,
                    run.options().asking(limit(only)),
                    RunHooks.NONE.withGuard(rules).confinedBy(rules),
                    sink)
                .acceptingUnknownNames()
                .run());
    List<Answer> answers = new ArrayList<>();
    Map<String, Integer> repetitions = new HashMap<>();
    List<Runnable> ofSites = new ArrayList<>();
    for (TaskResult result : stage.results()) {
      String task =
          String.join("\n", result.host().value(), result.place().toString(), result.title());
      String key = key(task + repetitions.merge(task, 1, Integer::sum));
      if (result.status() == Status.UNREACHABLE) {
        warnOfGap(result);
      } else if (result.status() != Status.SKIPPED) {
        // A failure that the playbook ignores or rescues is neither an answer nor a pass.
        boolean counts =
            !result.ignored() || rules.passedOver.contains(List.of(result.host(), result.place()));
        if (counts) {
          // The search for sites that no playbook has asked for is no health check of its own.
          if (result.place().known() || result.problem().isPresent()) {
            answers.add(new Answer(key, result, result.problem().isPresent(), Optional.empty()));
          }
          Optional.ofNullable(rules.sites.get(HealthRules.identity(result)))
              .ifPresent(found -> {
                sites.add(key, result.host(), found);
                ofSites.add(() -> answers.addAll(ofSites(key, result, found)));
              });
        }
      }
    }
    // What a balancer's answer means depends on those of its servers.
    ofSites.forEach(Runnable::run);
    return answers;
  }

  private static String key(String text) {
    return Bytes.utf8(text).sha256().hex().substring(0, 12);
  }

  private List<Answer> ofSites(String task, TaskResult result, WebAnswers now) {
    WebAnswers first = sites.first(task, now);
    List<Answer> answers = new ArrayList<>();
    List<String> lines = new ArrayList<>();
    for (WebAnswers.Site site : now.since(first)) {
      // A site's name can come from a secret.
      WebAnswers.Site shown =
          site.masked(text -> Redaction.withoutControls(context.events().masked(text)));
      context
          .events()
          .publishBusy(result.host(), "site " + shown.title() + ": " + shown.describe());
      Answer answer =
          new Answer(
              key(task + site.title()),
              result,
              sites.isBroken(task, result.host(), now, site),
              Optional.of(shown));
      answers.add(answer);
      if (!isRegression(answer)) {
        first
            .remarkOn(site)
            .ifPresent(text -> lines.add(result.host() + ", " + shown.title() + ": " + text));
      }
    }
    remarks.remove(task);
    if (!lines.isEmpty()) {
      remarks.put(
          task,
          Diagnostic.warning(
              "Site may not work", result.place().withoutText(), String.join("\n", lines)));
    }
    return answers;
  }

  private void warnOfGap(TaskResult result) {
    if (passed.containsKey(result.host())) {
      context
          .events()
          .warn(
              Diagnostic.warning(
                  "Health not checked",
                  result.place().withoutText(),
                  "The health playbook cannot reach %s.%s"
                      .formatted(
                          result.host(),
                          result.problem().map(why -> " " + why.summary() + ".").orElse(""))));
    }
  }

  /** The control machine may ask a site from outside, also under a limit. */
  private Optional<String> limit(Optional<List<HostName>> only) {
    return only.or(() ->
            run.options()
                .limit()
                .map(pattern ->
                    Stream.concat(
                            run.inventory().current().match(pattern, Place.NONE, _ -> {}).stream(),
                            Stream.of(LOCALHOST))
                        .toList()))
        .map(hosts ->
            hosts.stream().map(HostName::value).distinct().collect(Collectors.joining(",")));
  }
}
