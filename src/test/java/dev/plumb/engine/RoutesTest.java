package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.engine.MarkHosts.Access;
import dev.plumb.engine.event.Status;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.ActionJournal;
import dev.plumb.engine.hook.Confinement;
import dev.plumb.engine.hook.PlanGuard;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.ProbeOptions;
import dev.plumb.engine.prepare.TagFilter;
import dev.plumb.engine.task.Guard;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.engine.vars.VariableRules;
import dev.plumb.project.playbook.Keyword;
import dev.plumb.project.playbook.PlaybookKeywords;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Target;
import dev.plumb.remote.UnreachableException;
import dev.plumb.transport.OutputMemory;
import dev.plumb.transport.local.LocalHost;
import dev.plumb.value.HostName;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Crosses each guard and each keyword of a task with each {@link Route}. A row holds on all of
 * them, but for the {@link RouteExceptions}.
 */
@Tag("slow")
class RoutesTest {

  /**
   * @param name begins with a keyword, an option or the class of a guard
   */
  record Row(String name, Consumer<RouteRun> assertions) {
    @Override
    public String toString() {
      return name;
    }
  }

  /** How long a row waits for what must not happen. A slow machine cannot make it fail. */
  private static final long WINDOW_MILLIS = 100;

  private static final String ACTION = "MODULE: {path: /x, by: action}, ";

  private static final List<Row> ROWS =
      List.of(
          new Row("TwinsOnly", RoutesTest::reachesOnlyTwins),
          new Row("SavedPlan", RoutesTest::changesOnlyWhatIsPlanned),
          new Row("Repair", RoutesTest::repairsOnlyDrift),
          new Row("Journal", RoutesTest::repeatsNoAction),
          new Row("--step", RoutesTest::runsOnlyWhatIsConfirmed),

          // What runs.
          new Row("name", run -> assertThat(run.apply("").results("subject")).hasSize(2)),
          task("action: MODULE path=/y"),
          task("args: {path: /y}, MODULE: {}"),
          task("module_defaults: {MODULE: {path: /y}}, MODULE: {}"),
          files("collections: [acme.web]", "x", "x"),
          files("vars: {word: own}", "${word}", "own"),
          files("when: item != 2, loop: [1, 2, 3]", "${item}", "1", "3"),
          new Row("tags", RoutesTest::skipsByTag),
          new Row("check_mode", RoutesTest::onlyChecks),
          new Row("notify", run -> runsTheFollower(run.apply("notify: follower"))),
          new Row("listen", run -> runsTheFollower(run.apply("notify: topic"))),

          // Where, and as whom.
          new Row("delegate_to", run -> actsOnceOn("c", run.apply("delegate_to: c"))),
          new Row("connection", run -> actsOnceOn("localhost", run.apply("connection: local"))),
          new Row(
              "local_action",
              run -> actsOnceOn("localhost", run.applyTask("local_action: MODULE path=/x"))),
          new Row("delegate_facts", RoutesTest::givesFactsToTheDelegate),
          new Row("run_once", run -> runsOnce(run, Language.FREEMARKER)),
          new Row("run_once in Ansible content", run -> runsOnce(run, Language.JINJA2)),
          new Row(
              "run_once with delegate_to",
              run ->
                  assertThat(
                          run.apply("${inventory_hostname}", "run_once: true, delegate_to: c")
                              .machines())
                      .containsExactly("c")),
          sent("remote_user: ann", Access::user, "ann"),
          sent("port: 2222", write -> write.target().login().port(), "2222"),
          sent("become: true", Access::user, "root"),
          sent("become_user: ann, become: true", Access::user, "ann"),
          sent("become_method: su", write -> Optional.of(write.target().become().method()), "su"),
          sent("become_exe: /opt/sudo", write -> write.target().become().program(), "/opt/sudo"),
          sent("become_flags: -E", write -> Optional.of(write.target().become().flags()), "-E"),
          sent("environment: {COLOUR: red}", write -> variable(write, "COLOUR"), "red"),

          // When, and how often.
          sent("timeout: 7", write -> write.command().timeout(), "PT7S"),
          sent(
              "async: 7",
              write -> variable(write, "PLUMB_RESUMABLE").flatMap(_ -> write.command().timeout()),
              "PT7S"),
          prints("poll: 0, async: 7, register: result", "${result.finished?c}", "false"),
          new Row("throttle", RoutesTest::changesOneHostAtATime),
          new Row("serial", RoutesTest::finishesOneHostBeforeTheNext),
          new Row("lookahead", RoutesTest::probesInItsTurn),
          prints(
              "until: result.changed == false, register: result, delay: 0",
              "${result.attempts}",
              "2"),
          new Row(
              "retries",
              run ->
                  assertThat(run.writing(_ -> false).apply("retries: 1, delay: 0").files())
                      .containsExactly("x", "x")),
          new Row(
              "delay", run -> waitsAfterTheFirstWrite(run, false, "x", "retries: 1, delay: %d")),
          new Row("retry", RoutesTest::repeatsOnlyASafeAction),

          // Results.
          prints("register: result", "${result.changed?c}", "true"),
          ends("changed_when: false", Status.OK),
          ends("failed_when: true", Status.FAILED),
          new Row(
              "ignore_errors", run -> continuesOnlyWith("ignore_errors", run.writing(_ -> false))),
          new Row(
              "ignore_unreachable",
              run -> continuesOnlyWith("ignore_unreachable", run.writing(_ -> loseConnection()))),
          new Row("any_errors_fatal", RoutesTest::stopsAllHosts),
          new Row("no_log", RoutesTest::hidesTheArguments),
          new Row("diff", RoutesTest::showsChangedLines),

          // Loops.
          files("loop: [p, q]", "${item}", "p", "q"),
          new Row("loop on a block", RoutesTest::repeatsTheWholeBlock),
          files("with_list: [p, q]", "${item}", "p", "q"),
          files("with_items: [p, [q]]", "${item}", "p", "q"),
          files("with_flattened: [p, [[q]]]", "${item}", "p", "q"),
          files("with_dict: {p: 1, q: 2}", "${item.key}${item.value}", "p1", "q2"),
          files("with_indexed_items: [p, q]", "${item[1]}${item[0]}", "p0", "q1"),
          files("with_nested: [[p], [1, 2]]", "${item[0]}${item[1]}", "p1", "p2"),
          files("with_cartesian: [[p], [1, 2]]", "${item[0]}${item[1]}", "p1", "p2"),
          files("with_together: [[p, q], [1, 2]]", "${item[0]}${item[1]}", "p1", "q2"),
          files("with_subelements: [[{parts: [p, q]}], parts]", "${item[1]}", "p", "q"),
          files("with_sequence: start=1 end=2", "${item}", "1", "2"),
          files("with_fileglob: ['*.yml']", "in${item}", "hosts.yml", "site.yml"),
          files("with_first_found: [none.yml, site.yml]", "in${item}", "site.yml"),
          files("with_inventory_hostnames: 'a:c'", "${item}", "a", "c"),
          files("loop_control: {loop_var: part}, loop: [p]", "${part}", "p"),
          controlled("loop_var: part", "${part}", "p", "q"),
          controlled("index_var: i", "${i}", "0", "1"),
          controlled("extended: true", "${ansible_loop.index}", "1", "2"),
          controlled("break_when: item == 'p'", "${item}", "p"),
          new Row("label", RoutesTest::labelsItems),
          new Row(
              "pause",
              run ->
                  waitsAfterTheFirstWrite(
                      run, true, "${item}", "loop: [p, q], loop_control: {pause: %d}")));

  @TempDir private Path folder;

  static Stream<Arguments> cells() {
    return ROWS.stream()
        .flatMap(row -> Stream.of(Route.values()).map(route -> Arguments.of(row, route)));
  }

  @ParameterizedTest(name = "{0}, {1}")
  @MethodSource("cells")
  void holdsUnlessItIsAnException(Row row, Route route) {
    RouteRun run = new RouteRun(route, folder);

    RouteExceptions.verify(row.name(), route, () -> row.assertions().accept(run));
  }

  @ParameterizedTest
  @EnumSource
  void takesTheRoute(Route route) {
    RouteRun run = new RouteRun(route, folder).apply("");

    assertThat(run.machines()).containsExactly(run.machine("a"), run.machine("b"));
    Access write = run.writes().getFirst();
    assertThat(write.request().steps().toString().contains("/leader"))
        .isEqualTo(route == Route.EARLY_BATCH);
    assertThat(write.target().become().password().isPresent())
        .isEqualTo(route == Route.OWN_CONNECTION);
    assertThat(run.results("subject").getFirst().isHandler()).isEqualTo(route == Route.HANDLER);
    assertThat(run.warnings()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"QUORUM, delegate_to: c", "QUORUM, connection: local", "QUORUM, run_once: true"})
  void refusesAKeywordThatItCannotObey(Route route, String keyword) {
    RouteRun run = new RouteRun(route, folder);

    assertThatThrownBy(() -> run.apply(keyword))
        .isInstanceOf(BadInputException.class)
        .hasMessageContaining("Keyword not possible");
    assertThat(run.machines()).isEmpty();
  }

  @ParameterizedTest
  @EnumSource(names = {"INDEPENDENT_HOSTS", "QUORUM"})
  void registersAFinishedJobForAClusterModule(Route route) {
    RouteRun run = new RouteRun(route, folder).printing("${result.finished?c}");

    assertThat(run.apply("async: 7, poll: 0, register: result").printed())
        .containsExactly("true", "true");
  }

  @Test
  void hasARowForEachKeywordGuardAndException() {
    Set<Keyword.Context> ofTask =
        Set.of(Keyword.Context.TASK, Keyword.Context.HANDLER, Keyword.Context.LOOP_CONTROL);
    List<String> keywords =
        PlaybookKeywords.all().stream()
            .filter(keyword -> !Collections.disjoint(keyword.contexts(), ofTask))
            .map(Keyword::name)
            .toList();
    List<String> guards =
        new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.plumb.protect", "dev.plumb.prune")
                .stream()
                .filter(type -> type.isAssignableTo(Guard.class))
                .filter(type ->
                    type.getMethods().stream()
                        .anyMatch(method -> method.getName().matches("beforeProbe|refusal|around")))
                .map(JavaClass::getSimpleName)
                // It has only one route, the handlers of an undo.
                .filter(name -> !name.equals("RepeatedHandlers"))
                .toList();

    assertThat(guards).isNotEmpty();
    assertThat(Stream.concat(ROWS.stream().map(Row::name), RouteExceptions.LAB_ROWS.stream()))
        .containsAll(keywords)
        .containsAll(guards)
        .containsAll(RouteExceptions.rows().toList());
  }

  /** {@code -Dplumb.record=true} rewrites the table. */
  @Test
  void listsTheExceptionsInTheManual() throws IOException {
    Path page = Path.of("docs/reference/routes.md");
    String marker = "<!-- generated -->\n";
    String text = Files.readString(page);
    String expected = text.substring(0, text.indexOf(marker)) + marker + RouteExceptions.table();
    if (Boolean.getBoolean("plumb.record")) {
      Files.writeString(page, expected);
    }

    assertThat(page).hasContent(expected);
  }

  /** Returns the row of the first of some keywords. */
  private static Row row(String keywords, Consumer<RouteRun> assertions) {
    return new Row(keywords.substring(0, keywords.indexOf(':')), assertions);
  }

  /** A whole task, which must write the file y. */
  private static Row task(String task) {
    return row(task, run -> assertThat(run.applyTask(task).files()).containsExactly("y"));
  }

  private static Row files(String keywords, String template, String... written) {
    return row(
        keywords,
        run -> assertThat(run.apply(template, keywords).files()).containsExactly(written));
  }

  private static Row controlled(String option, String template, String... written) {
    return row(
        option,
        files("loop: [p, q], loop_control: {" + option + "}", template, written).assertions());
  }

  /** Keywords that decide a property of the write on both hosts. */
  private static Row sent(String keywords, Function<Access, Optional<?>> property, String value) {
    return row(
        keywords,
        run ->
            assertThat(run.apply(keywords).writes())
                .map(write -> property.apply(write).map(Object::toString).orElse("none"))
                .containsExactly(value, value));
  }

  private static Row prints(String keywords, String template, String text) {
    return row(
        keywords,
        run ->
            assertThat(run.printing(template).apply(keywords).printed())
                .containsExactly(text, text));
  }

  private static Row ends(String keywords, Status status) {
    return row(
        keywords,
        run -> {
          assertThat(run.apply(keywords).statuses()).containsExactly(status, status);
          assertThat(run.files()).containsExactly("x");
        });
  }

  private static Optional<String> variable(Access write, String name) {
    return Optional.ofNullable(write.command().environment().get(name));
  }

  private static void reachesOnlyTwins(RouteRun run) {
    run.hooks =
        RunHooks.NONE.confinedBy(
            new Confinement() {
              @Override
              public Optional<String> obstacle(Target target) {
                return Optional.of("would reach c").filter(_ -> target.address().equals("c"));
              }

              @Override
              public boolean continuesAfter(HostName host, Task task) {
                return false;
              }

              @Override
              public List<HostName> represented() {
                return List.of();
              }
            });

    assertThat(run.apply("").files()).containsExactly("x");
    if (run.route != Route.QUORUM) {
      assertThat(run.apply("delegate_to: c").hosts.log).map(Access::machine).doesNotContain("c");
    }
    assertThat(run.apply("vars: {ansible_host: c}").hosts.log)
        .map(Access::machine)
        .doesNotContain("c");
    assertThat(run.statuses()).containsExactly(Status.SKIPPED, Status.SKIPPED);
  }

  private static void changesOnlyWhatIsPlanned(RouteRun run) {
    run.hooks =
        RunHooks.NONE.withGuard(
            new PlanGuard() {
              @Override
              public Optional<Diagnostic> rejection(HostName host, ModuleCall<?, ?> call) {
                return Optional.of(Diagnostic.error("Not planned", "The plan lacks it."))
                    .filter(_ -> call.spec().toString().contains("unplanned"));
              }
            });

    assertThat(run.apply("${item}", "loop: [x, unplanned]").files()).containsExactly("x");
    assertThat(run.statuses()).contains(Status.REFUSED);
  }

  /** Drift needs the record of a host, so all hosts are the control machine. */
  private static void repairsOnlyDrift(RouteRun run) {
    run.connector =
        target ->
            new LocalHost(
                new Target(
                    target.host(),
                    Target.Kind.LOCAL,
                    run.folder.toString(),
                    target.login(),
                    target.become()),
                new OutputMemory());
    run.pattern = "a";
    run.directory = run.folder.toString();
    run.records = true;
    run.apply("${item}", "loop: [drifted]");
    run.write("leader", "edited");
    Path drifted = run.write("drifted", "edited");
    run.hooks = RunHooks.NONE.repairing((_, _) -> true);

    run.apply("${item}", "loop: [drifted]");
    assertThat(drifted).hasContent("marked");

    run.write("leader", "edited");
    run.apply("${item}", "loop: [drifted, pending]");
    assertThat(run.folder.resolve("pending")).doesNotExist();
  }

  /** The journal of a run whose worker is always lost before an action ends. */
  private static RunHooks withLostWorker() {
    Set<String> begun = ConcurrentHashMap.newKeySet();
    return RunHooks.NONE.withJournal(
        new ActionJournal() {
          @Override
          public Earlier beginAction(HostName host, String action) {
            return begun.add(host + action) ? Earlier.NOTHING : Earlier.UNKNOWN;
          }

          @Override
          public void endAction(HostName host, String action) {}
        });
  }

  private static void repeatsNoAction(RouteRun run) {
    run.hooks = withLostWorker();

    assertThat(run.applyTask(ACTION).files()).containsExactly("x");
    assertThat(run.applyTask(ACTION).writes()).isEmpty();
    assertThat(run.statuses()).containsExactly(Status.REFUSED, Status.REFUSED);
  }

  private static void repeatsOnlyASafeAction(RouteRun run) {
    run.hooks = withLostWorker();
    run.applyTask(ACTION);

    assertThat(run.applyTask(ACTION + "retry: safe").files()).containsExactly("x");
    assertThat(run.applyTask(ACTION + "retry: never").writes()).isEmpty();
  }

  private static void runsOnlyWhatIsConfirmed(RouteRun run) {
    // The option also turns the lookahead off.
    run.options = options(TagFilter.DEFAULT, new ProbeOptions(false, false, List.of()));
    List<String> asked = new CopyOnWriteArrayList<>();
    run.hooks = RunHooks.NONE.accepting(asked::add);
    assertThat(run.apply("").writes()).hasSize(2);
    assertThat(asked).containsOnlyOnce("subject");

    run.hooks = RunHooks.NONE.accepting(task -> !task.equals("subject"));
    assertThat(run.apply("").writes()).isEmpty();
  }

  private static void skipsByTag(RouteRun run) {
    run.options = options(new TagFilter(Set.of(), Set.of("unwanted")), ProbeOptions.DEFAULT);

    assertThat(run.apply("tags: other").writes()).hasSize(2);
    assertThat(run.apply("tags: unwanted").writes()).isEmpty();
  }

  private static RunOptions options(TagFilter tags, ProbeOptions probes) {
    return new RunOptions(
        RunOptions.Mode.APPLY,
        Optional.empty(),
        tags,
        Map.of(),
        10,
        false,
        false,
        ConnectionOptions.NONE,
        VariableRules.DEFAULT,
        probes,
        RecordOptions.NONE);
  }

  private static void onlyChecks(RouteRun run) {
    assertThat(run.apply("check_mode: true").writes()).isEmpty();
    assertThat(run.statuses()).containsExactly(Status.CHANGED, Status.CHANGED);
  }

  private static void runsTheFollower(RouteRun run) {
    assertThat(run.writes())
        .map(Access::file)
        .containsExactlyInAnyOrder("x", "x", "followed", "followed");
  }

  private static void actsOnceOn(String delegate, RouteRun run) {
    assertThat(run.machines()).containsExactly(delegate);
    assertThat(run.statuses()).containsExactlyInAnyOrder(Status.CHANGED, Status.OK);
    assertThat(run.results("subject"))
        .map(result -> result.target().value())
        .containsOnly(delegate);
  }

  private static void givesFactsToTheDelegate(RouteRun run) {
    run.printing("${hostvars.c.mark!'unset'} ${mark!'unset'}")
        .applyTask("MODULE: {path: /x, line: fact}, delegate_to: c, delegate_facts: true");

    assertThat(run.printed()).containsExactly("set unset", "set unset");
  }

  private static void runsOnce(RouteRun run, Language language) {
    run.language = language;
    run.printing("${result.changed" + (language == Language.JINJA2 ? " | lower}" : "?c}"));

    assertThat(run.apply("run_once: true, register: result").machines())
        .containsExactly(run.machine("a"));
    assertThat(run.printed()).containsExactly("true", "true");
  }

  private static void changesOneHostAtATime(RouteRun run) {
    assertThat(writesMeet(run, "throttle: 2", 60_000)).isTrue();
    assertThat(writesMeet(run, "throttle: 1", WINDOW_MILLIS)).isFalse();
    assertThat(run.writes()).hasSize(2);
  }

  /** Returns whether the second write begins while the first one waits for it. */
  private static boolean writesMeet(RouteRun run, String keywords, long millis) {
    AtomicInteger begun = new AtomicInteger();
    CompletableFuture<Boolean> met = new CompletableFuture<>();
    run.writing(_ -> {
      if (begun.incrementAndGet() == 1) {
        met.completeOnTimeout(false, millis, TimeUnit.MILLISECONDS).join();
      } else {
        met.complete(true);
      }
      return true;
    });
    run.apply(keywords);
    return met.getNow(false);
  }

  private static void finishesOneHostBeforeTheNext(RouteRun run) {
    String block = "serial: 1, block: [{MODULE: {path: /p}}, {MODULE: {path: /q}}]";

    assertThat(run.applyTask(block).writes())
        .map(write -> write.machine().charAt(0) + write.file())
        .containsExactly("ap", "aq", "bp", "bq");
    assertThat(run.writing(_ -> false).applyTask(block).machines()).containsOnly(run.machine("a"));
  }

  private static void repeatsTheWholeBlock(RouteRun run) {
    run.applyTask(
        "loop: [p, q], block: [{MODULE: {path: '/${item}1'}}, {MODULE: {path: '/${item}2'}}]");

    assertThat(run.files()).containsExactly("p1", "p2", "q1", "q2");
  }

  private static void probesInItsTurn(RouteRun run) {
    run.pattern = "a";
    run.before = "{mark_one: {path: /earlier}}";

    assertThat(
            run.apply("lookahead: false").hosts.log.stream()
                .dropWhile(each -> !each.file().equals("x")))
        .map(Access::file)
        .containsOnly("x");
  }

  /** Interrupts a wait of an hour, so that the second write never comes. */
  private static void waitsAfterTheFirstWrite(
      RouteRun run, boolean succeeds, String file, String keywords) {
    run.pattern = "a";
    assertThat(run.writing(_ -> succeeds).apply(file, keywords.formatted(0)).writes()).hasSize(2);

    run.writing(_ -> {
      CompletableFuture.delayedExecutor(WINDOW_MILLIS, TimeUnit.MILLISECONDS)
          .execute(run::interrupt);
      return succeeds;
    });
    run.apply(file, keywords.formatted(3600));
    assertThat(run.writes()).hasSize(1);
  }

  private static boolean loseConnection() {
    throw new UnreachableException(Diagnostic.error("Connection refused", "The host is down."));
  }

  private static void continuesOnlyWith(String keyword, RouteRun run) {
    assertThat(run.apply(keyword + ": false").printed()).isEmpty();
    assertThat(run.apply(keyword + ": true").printed()).containsExactly("end", "end");
  }

  private static void stopsAllHosts(RouteRun run) {
    String failure = "failed_when: inventory_hostname == 'a'";

    assertThat(run.apply(failure).printed()).containsExactly("end");
    assertThat(run.apply(failure + ", any_errors_fatal: true").printed()).isEmpty();
  }

  private static void hidesTheArguments(RouteRun run) {
    String task = "MODULE: {path: /x, line: 'private${6 * 7}'}, diff: true, no_log: ";

    assertThat(run.applyTask(task + false).events.toString()).contains("private42");
    assertThat(run.applyTask(task + true).events.toString()).doesNotContain("private42");
    assertThat(run.hosts.files).containsValue("private42");
  }

  private static void showsChangedLines(RouteRun run) {
    assertThat(run.apply("diff: false").results("subject").toString()).doesNotContain("+marked");
    assertThat(run.apply("diff: true").results("subject").toString()).contains("+marked");
  }

  private static void labelsItems(RouteRun run) {
    assertThat(run.apply("loop: [p], loop_control: {label: 'part ${item}'}").results("subject"))
        .map(TaskResult::item)
        .contains(Optional.of("part p"));
  }
}
