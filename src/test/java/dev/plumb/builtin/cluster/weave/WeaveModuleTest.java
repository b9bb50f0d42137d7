package dev.plumb.builtin.cluster.weave;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.cluster.weave.WeaveState.DockerUnavailable;
import dev.plumb.builtin.cluster.weave.WeaveState.Down;
import dev.plumb.builtin.cluster.weave.WeaveState.NoProgram;
import dev.plumb.builtin.cluster.weave.WeaveState.Router;
import dev.plumb.host.docker.DockerInspection;
import dev.plumb.module.Edits;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import dev.plumb.state.Reading;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Nested;
import org.junit.jupiter.api.Test;

class WeaveModuleTest {

  private static final String ARGS =
      "{peers: [192.0.2.9, '192.0.2.10:6783'], nickname: node0, ipalloc_range: 198.51.100.0/24,"
          + " init_peer_count: 3, password: geheim}";
  private static final String LAUNCH =
      "  run launch the router with /usr/local/bin/weave launch --nickname node0 --ipalloc-range"
          + " 198.51.100.0/24 --ipalloc-init consensus=3 192.0.2.9 192.0.2.10:6783\n";

  private final ModuleHarness<WeaveSpec, WeaveState> weave = ModuleHarness.of(new WeaveModule());

  private static Router router() {
    return router(Set.of("192.0.2.9", "192.0.2.10"), true, 0);
  }

  private static Router router(Set<String> targets, boolean passwordRight, int active) {
    return new Router(
        "node0",
        passwordRight,
        true,
        "198.51.100.0/24",
        "198.51.100.0/24",
        Set.of(),
        targets,
        false,
        active,
        true,
        true,
        false,
        Optional.empty());
  }

  private static String with(String more) {
    return ARGS.replace("}", ", " + more + "}");
  }

  @Test
  void seesEachEditOrSaysSo() {
    assertThat(Edits.notSeen(weave.module(), new WeaveState.Down(Set.of())))
        .containsExactly(
            "ipalloc_range: Router has a different address range", "expose back: Edit not applied");
  }

  @Nested
  class Planning {

    @Test
    void isInSyncWhenTheRouterMatches() {
      weave.plan(ARGS, router()).isInSync();
    }

    @Test
    void launchesARouter() {
      weave.plan(ARGS, new Down(Set.of())).needs("router: absent -> running\n" + LAUNCH);
    }

    @Test
    void stopsWhatIsLeftBeforeItLaunchesARouter() {
      weave
          .plan(ARGS, new Down(Set.of("weave", "weaveproxy")))
          .needs("router: stopped -> running\n  run /usr/local/bin/weave stop\n" + LAUNCH);
    }

    @Test
    void launchesAStoppedPlugin() {
      Router r = router();
      weave
          .plan(
              ARGS,
              new Router(
                  r.nickname(),
                  true,
                  true,
                  r.range(),
                  r.subnet(),
                  r.trusted(),
                  r.targets(),
                  false,
                  0,
                  false,
                  true,
                  false,
                  Optional.empty()))
          .needs(
              """
              docker plugin: stopped -> running
                run /usr/local/bin/weave launch-plugin
              """);
    }

    @Test
    void removesWhatIsLeftOfAStoppedRouter() {
      weave
          .plan(with("state: absent"), new Down(Set.of("weaveplugin", "weavedb")))
          .needs(
              """
              router: stopped -> absent
                run /usr/local/bin/weave reset --force
              """);
      weave.plan(with("state: absent"), new Down(Set.of())).isInSync();
    }

    @Test
    void keepsThePasswordOffTheCommandLine() {
      Step launch = WeaveSteps.launch(weave.read(ARGS));

      assertThat(launch)
          .isInstanceOfSatisfying(
              Step.Run.class,
              run -> {
                assertThat(run.command().words()).noneMatch(word -> word.contains("geheim"));
                assertThat(run.command().environment()).isEmpty();
                assertThat(run.command().input().utf8()).isEqualTo("geheim\n");
              });
      for (Command question : new WeaveModule().probe(weave.read(ARGS)).questions()) {
        assertThat(question.words()).noneMatch(word -> word.contains("geheim"));
      }
    }

    @Test
    void connectsAndForgetsPeersWithoutARestart() {
      weave
          .plan(ARGS, router(Set.of("192.0.2.9", "192.0.2.77"), true, 5))
          .needs(
              """
              peers: 192.0.2.77, 192.0.2.9 -> 192.0.2.10, 192.0.2.9
                run /usr/local/bin/weave connect 192.0.2.10
                run /usr/local/bin/weave forget 192.0.2.77
              """);
    }

    @Test
    void relaunchesForOptionsReadAtLaunch() {
      weave
          .plan(
              with("discovery: false, trusted_subnets: [192.0.2.0/24]"), router(Set.of(), false, 5))
          .needs(
              """
              password: different -> as declared
                run /usr/local/bin/weave stop
                run launch the router with /usr/local/bin/weave launch --nickname node0 --ipalloc-range \
              198.51.100.0/24 --no-discovery --ipalloc-init consensus=3 --trusted-subnets 192.0.2.0/24 192.0.2.9 192.0.2.10:6783
              discovery: on -> off
              trusted subnets: none -> 192.0.2.0/24
              peers: none -> 192.0.2.10, 192.0.2.9
              """);
    }

    @Test
    void givesTheHostAnAddressOnceTheRoutersAgree() {
      weave
          .plan(with("expose: true"), router())
          .needs(
              """
              address of the host: none -> assigned by weave
                wait until the routers agree on addresses /usr/local/bin/weave 60
                run /usr/local/bin/weave expose
              """);
    }

    @Test
    void refusesToChangeTheRangeThatAddressesAreOf() {
      weave
          .plan(ARGS.replace("198.51.100.0/24", "10.0.0.0/8"), router())
          .isRefused("Router has a different address range")
          .withDetail(
              """
              The router has the range 198.51.100.0/24, but the task declares 10.0.0.0/8. All routers own parts of their range, and containers use addresses \
              from it, so it cannot be changed while they run. Remove the containers, then the routers (state: absent) \
              on every host, then run again.\
              """);
    }

    @Test
    void refusesToRemoveARouterThatContainersNeed() {
      weave
          .plan(with("state: absent"), router(Set.of(), true, 2))
          .isRefused("Router is in use")
          .withDetail(
              "Containers on this host use 2 addresses of weave and would lose them with the"
                  + " router. Remove the containers first, then run again.");
      weave
          .plan(with("state: absent"), router())
          .needs(
              """
              router: running -> absent
                run /usr/local/bin/weave reset
              """);
    }

    @Test
    void isBlockedWithoutItsProgramOrDocker() {
      weave.plan(ARGS, new NoProgram()).isBlocked("weave is not installed").fixableByEarlierTask();
      weave
          .plan(ARGS, new DockerUnavailable(new DockerInspection.Stopped()))
          .isBlocked("dockerd is not running")
          .fixableByEarlierTask();
      weave.plan(with("state: absent"), new NoProgram()).isInSync();
      weave
          .plan(with("state: absent"), new DockerUnavailable(new DockerInspection.NoDocker()))
          .isInSync();
    }
  }

  @Nested
  class Probing {

    private static final String REPORT =
        """
        /weave true
        /weaveplugin true
        password right
        weave:expose 00:00:00:00:00:00 198.51.100.156/24
        === report
        {"Version": "1.9.8", "Router": {"Encryption": true, "PeerDiscovery": true, "NickName": "node0",
          "Connections": [{"Address": "192.0.2.9:6783", "Outbound": true, "State": "established", "Info": ""}],
          "Targets": ["192.0.2.9", "192.0.2.10:6783"], "TrustedSubnets": []},
         "IPAM": {"Range": "198.51.100.0/24", "DefaultSubnet": "198.51.100.0/24", "ActiveIPs": 1}}
        """;

    private Reading<WeaveState> read(String out) {
      return read(0, out, "");
    }

    private Reading<WeaveState> read(int status, String out, String err) {
      return WeaveProbe.read(Exec.Exited.of(status, out, err));
    }

    @Test
    void readsARouter() {
      assertThat(read(REPORT))
          .isEqualTo(
              Reading.of(
                  new Router(
                      "node0",
                      true,
                      true,
                      "198.51.100.0/24",
                      "198.51.100.0/24",
                      Set.of(),
                      Set.of("192.0.2.9", "192.0.2.10"),
                      true,
                      0,
                      true,
                      false,
                      false,
                      Optional.empty())));
    }

    private WeaveState state(String out) {
      return ((Reading.Observed<WeaveState>) read(out)).state();
    }

    @Test
    void launchesAStoppedProxy() {
      weave
          .plan(ARGS, state(REPORT))
          .needs("proxy: stopped -> running\n  run /usr/local/bin/weave launch-proxy\n");
    }

    @Test
    void expectsOneContainerOfWeave2() {
      String report =
          REPORT.replace("/weaveplugin true", "version 2.8.1").replace("1.9.8", "2.8.1");
      weave.plan(ARGS, state(report)).isInSync();
    }

    @Test
    void relaunchesARouterOfAnotherVersion() {
      weave
          .plan(ARGS, state("version 2.8.1\n" + REPORT))
          .needs("version: 1.9.8 -> 2.8.1\n  run /usr/local/bin/weave stop\n" + LAUNCH);
    }

    @Test
    void relaunchesARouterThatDoesNotAnswer() {
      weave
          .plan(ARGS, state("/weave true\nno answer\n=== report\n"))
          .needs(
              """
              router: not answering -> running
                run docker stop -t 0 weave
                run /usr/local/bin/weave stop
              """
                  + LAUNCH);
    }

    @Test
    void killsARouterThatDoesNotAnswerBeforeItsRemoval() {
      weave
          .plan(with("state: absent"), state("/weave true\nno answer\n=== report\n"))
          .needs(
              """
              router: not answering -> absent
                run docker stop -t 0 weave
                run /usr/local/bin/weave stop
                run /usr/local/bin/weave reset --force
              """);
    }

    @Test
    void refusesARemovalForContainersButNotForLeakedAddresses() {
      String container = "0a267633dc4b 82:43:e1:03:d1:78 198.51.100.100/24\n";
      String leaked = REPORT.replace("\"ActiveIPs\": 1", "\"ActiveIPs\": 2");
      weave
          .plan(with("state: absent"), state(leaked))
          .needs("router: running -> absent\n  run /usr/local/bin/weave reset\n");
      weave.plan(with("state: absent"), state(container + leaked)).isRefused("Router is in use");
      weave
          .plan(with("state: absent"), state(container + "/weave true\nno answer\n"))
          .isRefused("Router is in use");
    }

    @Test
    void relaunchesARouterThatChecksForUpdates() {
      var seen = (Reading.Observed<WeaveState>) read("checks for updates\n" + REPORT);
      weave
          .plan(ARGS, seen.state())
          .needs("update check: on -> off\n  run /usr/local/bin/weave stop\n" + LAUNCH);
    }

    @Test
    void finishesALaunchThatStartedOnlyTheRouter() {
      var seen = (Reading.Observed<WeaveState>) read(REPORT.replace("/weaveplugin true\n", ""));
      weave
          .plan(ARGS, seen.state())
          .needs("launch: unfinished -> finished\n  run /usr/local/bin/weave stop\n" + LAUNCH);
    }

    @Test
    void finishesAResetThatRemovedOnlyTheContainers() {
      var seen =
          (Reading.Observed<WeaveState>)
              read(0, "\nlink weave\n", "Error: No such container: weave\n");
      weave
          .plan(with("state: absent"), seen.state())
          .needs("router: stopped -> absent\n  run /usr/local/bin/weave reset --force\n");
    }

    @Test
    void distinguishesAnAbsentRouterFromAFailedProbe() {
      assertThat(read(0, "\n", "Error: No such container: weave\n"))
          .isEqualTo(Reading.of(new Down(Set.of())));
      assertThat(read("/weave false\n/weaveproxy true\n"))
          .isEqualTo(Reading.of(new Down(Set.of("weave", "weaveproxy"))));
      assertThat(read("no program\n")).isEqualTo(Reading.of(new NoProgram()));
      assertThat(read(127, "", ""))
          .isEqualTo(Reading.of(new DockerUnavailable(new DockerInspection.NoDocker())));
      assertThat(read(1, "", "Cannot connect to the Docker daemon: it is stopped\n"))
          .isEqualTo(Reading.of(new DockerUnavailable(new DockerInspection.Stopped())));
      assertThat(read("/weave true\npassword right\n=== report\nnot yet\n"))
          .isEqualTo(
              Reading.unreadable(
                  """
                  weave gave no report of its router. Output:
                      /weave true
                  password right
                  === report
                  not yet\
                  """));
      assertThat(read(1, "", "permission denied while trying to connect to the docker daemon\n"))
          .isInstanceOf(Reading.Unreadable.class);
    }
  }

  @Test
  void refusesArgumentsThatWeaveWouldMisread() {
    weave.rejects(
        "{peers: ['--replace']}",
        "Invalid arguments: The module weave must have addresses as \"peers\", but was given"
            + " \"--replace\".");
    weave.rejects(
        "{ipalloc_range: 10.0.0.0}",
        "Invalid arguments: The module weave must have a network such as 192.0.2.0/24 as"
            + " \"ipalloc_range\", but was given \"10.0.0.0\".");
    assertThat(weave.read("{peers: []}").targets()).isEqualTo(Set.copyOf(List.of()));
  }
}
