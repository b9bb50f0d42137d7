package dev.plumb.builtin.docker.registry;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.docker.registry.DockerLoginModule.State;
import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Secret;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DockerLoginModuleTest {

  private static final String ARGS = "{registry_url: r:5000, username: u, password: p:w";

  private final ModuleHarness<DockerLoginModule.Spec, State> login =
      ModuleHarness.of(new DockerLoginModule());

  private static State loggedIn(String user, String password) {
    return new State.LoggedIn(user, Optional.of(Secret.of(password)));
  }

  @Test
  void logsIn() {
    String step = "run docker login --username u --password-stdin r:5000";

    login.plan(ARGS + "}", new State.LoggedOut()).needs("login: absent -> u\n  " + step);
    login.plan(ARGS + "}", loggedIn("v", "p:w")).needs("login: v -> u\n  " + step);
    login.plan(ARGS + "}", loggedIn("u", "x")).needs("login: another password -> u\n  " + step);
    login.plan(ARGS + "}", loggedIn("u", "p:w")).isInSync();
    login.plan(ARGS + "}", new State.LoggedIn("u", Optional.empty())).isInSync();
  }

  @Test
  void asksTheRegistryIfItCannotCompare() {
    login
        .plan(ARGS + ", reauthorize: true}", loggedIn("u", "p:w"))
        .acts(
            Plan.CheckVerdict.UNKNOWN,
            """
            login: unknown -> u
              run docker login --username u --password-stdin r:5000
            """);
    assertThat(login.plan(ARGS + "}", new State.InStore()).plan()).isInstanceOf(Plan.Action.class);
  }

  @Test
  void logsOut() {
    String args = "{registry_url: r:5000, state: absent, config_path: /root/.docker/config.json}";

    login
        .plan(args, loggedIn("u", "p"))
        .needs(
            """
            login: present -> absent
              run docker --config /root/.docker logout r:5000
            """);
    login.plan(args, new State.LoggedOut()).isInSync();
    login.plan(args, new State.NoDocker()).isInSync();
  }

  @Test
  void isBlockedWithoutDocker() {
    login
        .plan(ARGS + "}", new State.NoDocker())
        .isBlocked("Docker is not installed")
        .fixableByEarlierTask();
  }

  @Test
  void readsLogins() {
    String config =
        """
        {"auths": {"r:5000": {"auth": "dTpwOnc="}, "t": {"auth": "dTo=", "identitytoken": "x"},
          "https://index.docker.io/v1/": {"auth": "aDpw"}}, "credHelpers": {"h": "pass"}}
        """;

    assertThat(read("r:5000", config)).isEqualTo(loggedIn("u", "p:w"));
    assertThat(read("t", config)).isEqualTo(new State.LoggedIn("u", Optional.empty()));
    assertThat(read("other", config)).isEqualTo(new State.LoggedOut());
    assertThat(read("h", config)).isEqualTo(new State.InStore());
    assertThat(read("r:5000", "{\"credsStore\": \"pass\"}")).isEqualTo(new State.InStore());
    assertThat(
            DockerLoginModule.parse(
                "r",
                Exec.Exited.of(
                    1, "", "cat: /root/.docker/config.json: No such file or directory\n")))
        .isEqualTo(Reading.of(new State.LoggedOut()));
    assertThat(DockerLoginModule.parse("r", Exec.Exited.of(0, "{", "")))
        .isInstanceOf(Reading.Unreadable.class);
  }

  private static State read(String registry, String config) {
    return DockerLoginModule.parse(registry, Exec.Exited.of(0, config, ""))
            instanceof Reading.Observed<State>(State state)
        ? state
        : new State.NoDocker();
  }

  @ParameterizedTest
  @CsvSource({
    "docker.io,https://index.docker.io/v1/",
    "https://index.docker.io/v1/,https://index.docker.io/v1/",
    "https://registry.example.org/v2/,registry.example.org",
    "r:5000,r:5000"
  })
  void namesRegistriesAsDockerDoes(String url, String name) {
    assertThat(login.read("{registry_url: '" + url + "', state: absent}").registry())
        .isEqualTo(name);
  }

  @Test
  void needsUserAndPassword() {
    login.rejects(
        "{username: u}",
        "Invalid arguments: The module docker_login must have \"username\" and \"password\".");
  }

  @Test
  void triesANewPasswordInAnsibleContent() {
    Probe<State> probe = login.module().probe(login.inAnsibleContent().read(ARGS + "}"));
    Exec none = Exec.Exited.of(0, "{}", "");
    assertThat(probe.questions().getLast().words().toString()).doesNotContain("p:w");
    assertThat(
            probe.read(List.of(none, Exec.Exited.of(1, "", "{\"message\":\"401 Unauthorized\"}"))))
        .isEqualTo(Reading.of(new State.Rejected("401 Unauthorized")));
    assertThat(probe.read(List.of(none, Exec.Exited.of(69, "", "curl is not installed."))))
        .isEqualTo(Reading.of(new State.LoggedOut()));
  }
}
