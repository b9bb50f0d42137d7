package dev.plumb.module.outage;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.module.outage.ServiceComparison.Verdict;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The first list is taken at second 100, and the first look after the changes at second 110. */
class ServiceComparisonTest {

  private static final String UNIT =
      "Id=app.service Names=app.service LoadState=loaded Type=simple UnitFileState=enabled Result=success NRestarts=0 ConditionTimestamp=@1 ExecMainStartTimestamp=@1 StateChangeTimestamp=@1 ";

  /** Returns what systemctl show prints; {@code @N} is a time, and later properties win. */
  private static String unit(String state) {
    String properties =
        state
            .replaceFirst("^running", "ActiveState=active SubState=running")
            .replaceFirst("^exited", "ActiveState=active SubState=exited")
            .replaceFirst(
                "^failed",
                "ActiveState=failed SubState=failed Result=exit-code ExecMainCode=1 ExecMainStatus=1")
            .replaceFirst(
                "^waiting",
                "ActiveState=activating SubState=auto-restart Result=exit-code ExecMainStatus=1")
            .replaceFirst("^starting", "ActiveState=activating SubState=start")
            .replaceFirst("^dead", "ActiveState=inactive SubState=dead")
            .replaceAll("since=(\\d+)", "ExecMainStartTimestamp=@$1 StateChangeTimestamp=@$1");
    return "@details\n"
        + (state.equals("none")
            ? ""
            : Stream.of((UNIT + properties).split(" "))
                .map(each ->
                    each.matches(".*=@\\d+")
                        ? each.replaceFirst(
                            "@.*",
                            "Thu "
                                + time(each.split("@")[1]).replace('T', ' ').replace("Z", " UTC"))
                        : each)
                .collect(Collectors.joining("\n")))
        + "\n@system running\n";
  }

  private static String time(String second) {
    return Instant.ofEpochSecond(Long.parseLong(second)).toString();
  }

  private static ServiceList list(int time, String boot, String rest) {
    return ServiceList.parse("@host %d 0 %s\n%s".formatted(time, boot, rest)).orElseThrow();
  }

  private static String verdict(ServiceList before, ServiceList now, String commands) {
    return new ServiceComparison(
            before, now, ServiceOrder.of(List.of(commands), true), 110, false, true)
        .verdicts().stream()
            .filter(each -> !(each instanceof Verdict.Fine))
            .map(each ->
                each instanceof Verdict.Down down
                    ? (down.wasBroken() ? "still " : "") + down.how()
                    : each instanceof Verdict.Unsettled
                        ? "unsettled"
                        : each instanceof Verdict.Ended ? "ended" : "open")
            .findFirst()
            .orElse("fine");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          running | running | 110 | true | fine
          running | failed | 110 | true | has failed (exit status 1)
          running | failed | 110 | rm /etc/app/app | has failed (exit status 1)
          running | failed | 110 | pkill -HUP app | has failed (exit status 1)
          running | failed | 110 | docker stop app | has failed (exit status 1)
          running | failed | 110 | systemctl stop app | fine
          running | failed | 110 | /etc/init.d/app stop | fine
          running | failed | 110 | systemctl disable --now app.service | fine
          running | failed PartOf=all.service | 110 | systemctl stop all | fine
          running | failed since=105 | 110 | systemctl stop app; apt-get upgrade | has failed (exit status 1)
          running | failed since=105 | 110 | systemctl stop app && systemctl start app | has failed (exit status 1)
          running | failed ExecMainStatus=143 | 110 | ./drain.sh | fine
          running | failed LoadState=not-found | 110 | true | fine
          running Type=oneshot | failed Type=oneshot | 110 | true | fine
          exited Type=oneshot | failed Type=oneshot | 110 | true | has failed (exit status 1)
          running Type=forking | exited Type=forking | 110 | service app restart | has no process left
          running Type=exec | exited Type=exec | 110 | service app restart | has no process left
          running Type=forking | exited Type=forking PartOf=db.service | 110 | service db restart | has no process left
          running Type=exec | exited Type=exec PartOf=db.service | 110 | service db restart | fine
          exited Type=exec PartOf=db.service | failed Type=exec PartOf=db.service | 110 | service db restart | has failed (exit status 1)
          running | dead | 110 | ./drain.sh | fine
          running | dead ExecMainCode=2 ExecMainStatus=1 | 110 | kill -HUP 17 | has ended (signal 1)
          running | dead since=105 | 110 | systemctl restart app | has ended right after its start
          running | dead since=105 TriggeredBy=app.socket | 110 | systemctl restart app | fine
          running | dead Requires=db.service | 110 | systemctl stop db; systemctl start db | was stopped with a unit that it requires
          running | waiting | 110 | true | open
          running | waiting | 120 | true | waits for a restart (exit status 1)
          running | waiting Result=success | 120 | true | fine
          running | running NRestarts=1 since=108 | 110 | true | open
          running | running NRestarts=2 since=112 | 127 | true | fine
          running | running NRestarts=4 since=120 | 121 | true | keeps restarting (4 restarts so far)
          running NRestarts=3 | running NRestarts=3 | 110 | true | fine
          running | starting | 110 | systemctl --no-block restart app | open
          running | starting | 135 | systemctl --no-block restart app | open
          running | starting | 350 | systemctl --no-block restart app | has not come up within 240 seconds
          none | starting | 135 | systemctl --no-block start app | fine
          running TriggeredBy=app.timer | failed TriggeredBy=app.timer | 110 | true | fine
          running TriggeredBy=app.timer | failed TriggeredBy=app.timer | 110 | systemctl restart app | has failed (exit status 1)
          waiting Result=success | waiting Result=success | 120 | systemctl restart app | fine
          running | waiting Result=success | 120 | systemctl restart app | waits for a restart
          running | failed | 110 | systemctl --user stop app | has failed (exit status 1)
          running | running ReloadResult=exit-code StateChangeTimestamp=@105 | 110 | true | has rejected a reload, so its new configuration is not in effect
          running ReloadResult=exit-code | running ReloadResult=exit-code | 110 | true | fine
          running ReloadResult=exit-code | running ReloadResult=exit-code StateChangeTimestamp=@105 | 110 | systemctl reload app | still has rejected a reload, so its new configuration is not in effect
          none | failed | 110 | apt-get install app | has failed (exit status 1)
          none | failed TriggeredBy=app.timer | 110 | true | fine
          none | failed Transient=yes UnitFileState=transient | 110 | true | fine
          none | dead since=105 | 110 | systemctl start app | ended
          none | dead since=105 | 110 | apt-get install app | fine
          none | dead since=105 | 110 | systemctl start app; systemctl stop app | fine
          none | dead since=105 Type=oneshot | 110 | systemctl start app | fine
          none | dead since=105 TriggeredBy=app.socket | 110 | systemctl start app | fine
          failed | failed | 110 | true | fine
          failed | failed since=105 | 110 | systemctl start app | still has failed (exit status 1)
          running NRestarts=9 since=99 | waiting NRestarts=12 | 120 | true | fine
          waiting | waiting | 120 | true | fine
          running NRestarts=1 | failed | 110 | true | has failed (exit status 1)
          running NRestarts=1 | running NRestarts=1 since=120 | 121 | true | keeps restarting (1 restart so far)
          running ActiveState=reloading | dead since=105 | 110 | systemctl restart app | has ended right after its start
          running | failed LoadState=masked | 110 | true | fine
          running | failed Result=core-dump ExecMainStatus=11 | 110 | true | has failed (signal 11)
          running | failed Result=oom-kill | 110 | true | has failed (oom-kill)
          running | failed Names=alias.service | 110 | systemctl stop alias | fine
          running | failed since=105 | 110 | systemctl start app; systemctl stop app | fine
          running | exited | 110 | systemctl stop app | fine
          running | starting | 350 | systemctl stop app | fine
          running | dead BindsTo=db.service TriggeredBy=app.socket | 110 | systemctl stop db | was stopped with a unit that it requires
          running | dead ExecMainStartTimestamp= StateChangeTimestamp=@105 | 110 | systemctl restart app | has ended right after its start
          running | dead StateChangeTimestamp=@105 | 110 | systemctl reload app | has ended right after its start
          exited | exited ReloadResult=exit-code StateChangeTimestamp=@105 | 110 | true | has rejected a reload, so its new configuration is not in effect
          none | failed TriggeredBy=app.socket | 110 | true | has failed (exit status 1)
          none | failed UnitFileState=static | 110 | true | has failed (exit status 1)
          none | failed UnitFileState=static BusName=app | 110 | true | fine
          """)
  void judgesAUnit(String before, String now, int time, String commands, String expected) {
    assertThat(verdict(list(100, "a", unit(before)), list(time, "a", unit(now)), commands))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          running since=105 | fine
          failed | has failed (exit status 1)
          dead ConditionTimestamp= | was not started by the reboot
          dead ConditionTimestamp= UnitFileState=disabled | fine
          dead ConditionTimestamp= Job=17 | open
          """)
  void judgesAUnitAfterAReboot(String now, String expected) {
    assertThat(verdict(list(100, "a", unit("running")), list(110, "b", unit(now)), "reboot"))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          failed | systemctl restart all | was stopped with a unit that it requires
          running since=105 | apt-get upgrade | was stopped with a unit that it requires
          dead PartOf=all.service | systemctl stop all | was stopped with a unit that it requires
          dead | ./stop-everything.sh | fine
          running | true | fine
          """)
  void judgesAUnitByTheOneThatItRequires(String need, String commands, String expected) {
    String other = " Id=db.service Names=db.service";

    assertThat(
            verdict(
                list(
                    100,
                    "a",
                    unit("running").replace("@system", "\n@system") + unit("running" + other)),
                list(
                    110,
                    "a",
                    unit("dead Requires=db.service").replace("@system", "\n@system")
                        + unit(need + other)),
                commands))
        .isEqualTo(expected);
  }

  @ParameterizedTest
  @CsvSource({
    "108, 110, open",
    "108, 123, fine",
    "120, 121, 'keeps failing, and is started again each time'"
  })
  void followsAUnitThatRunsAgainAfterAFailure(int started, int time, String expected) {
    String now = unit("running since=" + started) + "@notes\napp.service failed yes\n";

    assertThat(verdict(list(100, "a", unit("running")), list(time, "a", now), "true"))
        .isEqualTo(expected);
  }

  /** The state is the status, the exit status and the restart policy. */
  private static String container(String name, String dockerd, String state, String events) {
    String[] words = state.split(" ");
    return "@containers %s\n%s\n@events\n%s"
        .formatted(
            dockerd,
            state.equals("none")
                ? ""
                : "/%s %s %s false 0 %s %<s %s - - 5d41"
                    .formatted(name, words[0], words[1], time("1"), words[2]),
            events.replace(",", "\n"));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          running 0 no | exited 1 no | 7 | '' | true | has failed (exit status 1)
          running 0 no | exited 1 no | 7 | '' | docker stop app | fine
          running 0 no | exited 1 no | 7 | app kill 15,app die 1 | ./drain.sh | fine
          running 0 no | exited 1 no | 7 | app kill 1,app die 1 | ./reload.sh | has failed (exit status 1)
          running 0 no | exited 1 no | 7 | app kill 15,app die 0,app start ,app die 1 | ./restart.sh | has failed (exit status 1)
          running 0 no | exited 0 no | 7 | app die 0 | true | fine
          running 0 no | exited 137 no | 7 | app die 137 | true | has ended with exit status 137
          running 0 no | exited 137 no | 8 | '' | systemctl restart docker | was stopped with dockerd, and did not start again
          running 0 no | none | 7 | app die 2 | true | has ended with exit status 2, and is gone
          running 0 no | none | 7 | app kill 9,app die 137 | true | fine
          running 0 always | restarting 1 always | 7 | '' | true | waits for a restart (exit status 1)
          running 0 always | exited 1 always | 7 | '' | ./retire.sh | unsettled
          running 0 always | exited 1 always | 7 | app die 1 | true | has failed (exit status 1)
          running 0 always | exited 1 always | 7 | '' | docker restart app | has failed (exit status 1)
          none | exited 1 no | 7 | '' | docker run --name app job | fine
          none | exited 1 always | 7 | '' | ./deploy.sh | has failed (exit status 1)
          none | exited 1 no | 7 | '' | docker run -d --name=app server | has failed (exit status 1)
          """)
  void judgesAContainer(
      String before, String now, String dockerd, String events, String commands, String expected) {
    assertThat(
            verdict(
                list(100, "a", container("app", "7", before, "")),
                list(120, "a", container("app", dockerd, now, events)),
                commands))
        .isEqualTo(expected);
  }

  /** The state is the status, the failed checks, and the second and status of the last check. */
  private static String checked(String state, int started, int interval, int startPeriod) {
    String[] words = state.split(" ");
    return "@containers 7\n/app running 0 false 0 %s %<s no - - 5d41\n+9 health=%s streak=%s checked=%s status=%s Interval=%d000000000 StartPeriod=%d000000000\n"
        .formatted(
            time("" + started),
            words[0],
            words[1],
            time(words[2]),
            words[3],
            interval,
            startPeriod);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          healthy 0 90 0   | healthy 0 90 0    | 1   | 30   | 0   | 110 | open
          healthy 0 90 0   | healthy 0 120 0   | 1   | 30   | 0   | 121 | fine
          healthy 0 90 0   | healthy 0 90 0    | 1   | 3600 | 0   | 110 | fine
          healthy 0 90 0   | healthy 2 150 1   | 1   | 30   | 0   | 176 | open
          healthy 0 90 0   | unhealthy 3 180 1 | 1   | 30   | 0   | 181 | is unhealthy
          healthy 0 90 0   | unhealthy 3 111 1 | 105 | 1    | 0   | 112 | open
          healthy 0 90 0   | unhealthy 0 90 0  | 1   | 3600 | 0   | 130 | fine
          healthy 0 90 0   | starting 0 90 0   | 105 | 30   | 0   | 110 | open
          healthy 0 90 0   | starting 0 90 0   | 105 | 3600 | 0   | 110 | fine
          healthy 0 90 0   | starting 0 190 1  | 105 | 30   | 120 | 191 | open
          healthy 0 90 0   | starting 0 175 1  | 105 | 30   | 900 | 176 | unsettled
          unhealthy 9 90 1 | unhealthy 3 120 1 | 105 | 1    | 0   | 121 | fine
          starting 1 90 1  | unhealthy 3 150 1 | 1   | 30   | 0   | 151 | fine
          starting 0 0 0   | unhealthy 3 150 1 | 1   | 30   | 0   | 151 | is unhealthy
          """)
  void judgesAContainerByItsHealthCheck(
      String before, String now, int started, int interval, int period, int time, String expected) {
    assertThat(
            verdict(
                list(100, "a", checked(before, 1, interval, period)),
                list(time, "a", checked(now, started, interval, period)),
                "true"))
        .isEqualTo(expected);
  }

  @Test
  void waitsForNoPassingCheckUnlessTheRunIsGuarded() {
    ServiceList list = list(110, "a", checked("healthy 0 90 0", 1, 30, 0));

    assertThat(new ServiceComparison(list, list, List.of(), 110, false, false).verdicts())
        .containsExactly(new Verdict.Fine());
  }

  @Test
  void advisesToMakeAContainerAnewFromItsComposeFiles() {
    String line =
        "@containers 7\n/app restarting 1 false 3 - - always - shop 5d41\n+0 service=web project.working_dir=%2Fsrv%2Fa+b project.config_files=%2Fa.yml%2C%2Fb.yml";

    assertThat(list(100, "a", line).services().values().stream().map(ServiceCommands::advice))
        .map(words -> String.join("|", words))
        .containsExactly(
            "docker|compose|-p|shop|--project-directory|/srv/a b|-f|/a.yml|-f|/b.yml|up|-d|--force-recreate|web");
  }

  @ParameterizedTest
  @CsvSource({"yes, 0", "no, 1"})
  void asksASocketWhetherItsServiceHasOneConnection(String accept, int services) {
    String socket = "@details\n\nId=app@a.socket\nAccept=" + accept;

    assertThat(
            list(
                    100,
                    "a",
                    unit("running Id=app@a.service UnitFileState=static TriggeredBy=app@a.socket")
                        + socket)
                .services())
        .hasSize(services);
  }

  @Test
  void leavesContainersToTheirScheduler() {
    assertThat(list(100, "a", container("mesos-1234", "7", "running 0 no", "")).services())
        .isEmpty();
  }

  @Test
  void takesNoFailedListForAnAbsence() {
    ServiceList now = list(110, "a", "@unread systemd\n");

    assertThat(
            new ServiceComparison(list(100, "a", unit("running")), now, List.of(), 110, false, true)
                .verdicts())
        .isEmpty();
    assertThat(now.unread()).containsExactly("systemd");
  }

  @Test
  void judgesSocketsFromTheListAndIgnoresLogins() {
    String units = "@units\n● a.socket loaded %s A\nuser@7.service loaded %<s B\n@system running\n";

    assertThat(
            new ServiceComparison(
                    list(100, "a", units.formatted("active running")),
                    list(110, "a", units.formatted("failed failed")),
                    List.of(),
                    110,
                    false,
                    true)
                .verdicts())
        .singleElement()
        .isInstanceOfSatisfying(
            Verdict.Down.class, down -> assertThat(down.service().name()).isEqualTo("a.socket"));
  }

  @ParameterizedTest
  @CsvSource({"dead", "failed"})
  void expectsAStoppedServiceBackAfterAnUndo(String now) {
    List<ServiceOrder> stop = ServiceOrder.of(List.of("systemctl stop app"), true);

    assertThat(
            new ServiceComparison(
                    list(100, "a", unit("running")),
                    list(110, "a", unit(now)),
                    stop,
                    110,
                    true,
                    true)
                .verdicts())
        .singleElement()
        .isInstanceOfSatisfying(Verdict.Down.class, down -> assertThat(down.ranBefore()).isTrue());
  }

  @Test
  void judgesNothingOnAHostThatShutsDown() {
    ServiceList now = list(110, "a", unit("failed").replace("@system running", "@system stopping"));

    assertThat(verdict(list(100, "a", unit("running")), now, "true")).isEqualTo("fine");
  }

  @ParameterizedTest
  @CsvSource({"'', open", "17 3, has rejected a reload"})
  void waitsForADaemonToAnswerAReload(String note, String expected) {
    ServiceList now = list(110, "a", unit("running") + "@notes\napp.service reload " + note + "\n");

    assertThat(verdict(list(100, "a", unit("running")), now, "pkill -HUP app"))
        .startsWith(expected);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          running,                        restart, ''
          running ReloadResult=exit-code, reload,  ''
          running NRestarts=1 since=99,   restart, app.service
          failed ReloadResult=exit-code,  restart, app.service
          waiting,                        restart, app.service
          failed Type=oneshot,            restart, ''
          failed TriggeredBy=app.timer,   restart, ''
          """)
  void restartsNoDaemonThatServesAndTrustsNoneThatHasDied(
      String state, String remedy, String doubted) {
    ServiceList first = list(100, "a", unit(state));

    assertThat(first.services().values())
        .flatMap(service -> ServiceCommands.start(service, 0).words())
        .contains(remedy);
    assertThat(
            ServiceCommands.compare(
                    first, List.of(), Set.of(), new Settle(Duration.ofSeconds(5), true), "")
                .environment())
        .containsEntry("PLUMB_DOUBTED", doubted)
        .containsEntry("PLUMB_SETTLE", "500");
  }

  /** Each of app, api and queue needs the next unit. */
  private static String chain(String state, String dependency, String db) {
    return Stream.of(
            state + " %s=api.service",
            state + " Id=api.service Names=api.service %s=queue.service",
            state + " Id=queue.service Names=queue.service %s=db.service",
            db + " Id=db.service Names=db.service")
        .map(each -> unit(each.replace("%s", dependency)).replace("@system", "\n@system"))
        .collect(Collectors.joining());
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          Requires, running since=105,         apt-get upgrade,   api app queue
          BindsTo,  running since=105,         apt-get upgrade,   api app queue
          Requires, dead,                      systemctl stop db, api app queue
          Requires, failed,                    true,              api app db queue
          Wants,    failed,                    true,              db
          Requires, running,                   true,              ''
          Requires, dead Requires=app.service, true,              ''
          """)
  void followsRequirementsThroughStoppedUnits(
      String dependency, String db, String command, String expected) {
    ServiceList before = list(100, "a", chain("running", dependency, "running"));
    ServiceList now = list(110, "a", chain("dead", dependency, db));

    assertThat(
            new ServiceComparison(
                    before, now, ServiceOrder.of(List.of(command), true), 110, false, true)
                .verdicts().stream()
                    .flatMap(each ->
                        each instanceof Verdict.Down down
                            ? Stream.of(ServiceStatus.stem(down.service().name()))
                            : Stream.<String>empty())
                    .collect(Collectors.joining(" ")))
        .isEqualTo(expected);
  }
}
