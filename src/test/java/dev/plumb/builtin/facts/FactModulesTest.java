package dev.plumb.builtin.facts;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Language;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class FactModulesTest {

  private final ModuleHarness<GetentModule.Spec, List<String>> getent =
      ModuleHarness.of(new GetentModule());

  private static Value facts(Map<String, Value> facts) {
    return ((Value.Entries) Objects.requireNonNull(facts.get("ansible_facts")))
        .map()
        .values()
        .iterator()
        .next();
  }

  @Test
  void readsEntriesOfUsers() {
    List<String> root = List.of("root:x:0:0:root:/root:/bin/bash");
    getent.plan("{database: passwd, key: root}", root).isInSync();

    assertThat(facts(getent.module().facts(getent.read("database: passwd"), root)))
        .isEqualTo(
            Value.map(
                Map.of("root", Value.texts(List.of("x", "0", "0", "root", "/root", "/bin/bash")))));
  }

  @Test
  void distinguishesAMissingEntryFromAFailure() {
    GetentModule.Spec spec = getent.read("{database: passwd, key: none}");

    assertThat(getent.module().probe(spec).read(List.of(Exec.Exited.of(2, "", ""))))
        .isEqualTo(Reading.of(List.of()));
    getent.plan(spec, List.of()).isBlocked("No such entry").fixableByEarlierTask();
    getent.plan("{database: passwd, key: none, fail_key: false}", List.of()).isInSync();
    assertThat(
            getent
                .module()
                .probe(spec)
                .read(List.of(Exec.Exited.of(1, "", "Unknown database: passwd\n"))))
        .isEqualTo(Reading.unreadable("getent could not read passwd: Unknown database: passwd"));
  }

  @Test
  void readsInstalledPackages() {
    Reading<Map<String, Value>> packages =
        PackageFactsModule.parse(
            Exec.Exited.of(
                0,
                """
                apt
                installed\tcurl\t7.88.1-10\t\tamd64
                config-files\tnano\t7.2-1\t\tamd64
                """,
                ""));

    assertThat(packages)
        .isEqualTo(
            Reading.of(
                Map.of(
                    "curl",
                    Value.list(
                        List.of(
                            Value.map(
                                Map.of(
                                    "name", Value.text("curl"),
                                    "version", Value.text("7.88.1-10"),
                                    "release", Value.text(""),
                                    "arch", Value.text("amd64"),
                                    "source", Value.text("apt"))))))));
    ModuleHarness.of(new PackageFactsModule())
        .withReadOnly("/bin/sh")
        .plan("{}", Map.of())
        .isInSync();
  }

  @Test
  void readsServices() {
    var services = ModuleHarness.of(new ServiceFactsModule());
    Reading<ServiceFactsModule.Found> found =
        services
            .module()
            .probe(services.read("{}"))
            .read(
                List.of(
                    Exec.Exited.of(
                        0,
                        """
                        cron.service        loaded    active   running Regular background program
                        broken.service      loaded    failed   failed  Broken
                        gone.service        not-found inactive dead    gone.service
                        """,
                        ""),
                    Exec.Exited.of(
                        0,
                        """
                        cron.service        enabled  enabled
                        rsync.service       disabled enabled
                        """,
                        ""),
                    Exec.Exited.of(0, "", "")));

    assertThat(found)
        .isEqualTo(
            Reading.of(
                new ServiceFactsModule.Found(
                    Map.of(
                        "cron.service",
                        service("cron.service", "running", "enabled"),
                        "broken.service",
                        service("broken.service", "stopped", "failed"),
                        "gone.service",
                        service("gone.service", "stopped", "not-found"),
                        "rsync.service",
                        service("rsync.service", "inactive", "disabled")),
                    Optional.empty())));
  }

  private static Value service(String name, String state, String status) {
    return Value.map(
        Map.of(
            "name", Value.text(name),
            "state", Value.text(state),
            "status", Value.text(status),
            "source", Value.text("systemd")));
  }

  @Test
  void pings() {
    var ping = ModuleHarness.of(new PingModule());
    ping.plan("{}", "node0").isInSync();
    assertThat(ping.module().result(ping.read("{}"), "node0", List.of()))
        .isEqualTo(Map.of("ping", Value.text("pong")));
  }

  @Test
  void listsInitScriptsBesideUnits() {
    Map<String, Value> all =
        ServiceFactsModule.withScripts(
            Map.of("ssh.service", Value.object("state", "inactive")),
            "unit ssh.service active\n [ - ]  hwclock.sh\n [ + ]  ssh\n [ ? ]  odd\n");

    assertThat(all)
        .containsOnlyKeys("hwclock.sh", "ssh", "ssh.service")
        .containsEntry("ssh.service", Value.object("state", "active"))
        .containsEntry("ssh", Value.object("name", "ssh", "state", "running", "source", "sysv"));
  }

  @Test
  void keepsTheUnitsAndWarnsIfInitScriptsCannotBeListed() {
    var module = new ServiceFactsModule();
    var spec = new ServiceFactsModule.Spec(Language.JINJA2);
    Exec empty = Exec.Exited.of(0, "", "");

    var reading =
        module
            .probe(spec)
            .read(
                List.of(
                    empty,
                    Exec.Exited.of(0, "a.service enabled\n", ""),
                    empty,
                    Exec.Exited.of(1, "", "broken")));

    var found =
        new ServiceFactsModule.Found(
            Map.of("a.service", service("a.service", "inactive", "enabled")),
            Optional.of("broken"));
    assertThat(reading).isEqualTo(Reading.of(found));
    assertThat(module.warnings(spec, found))
        .extracting(Diagnostic::summary)
        .containsExactly("Init scripts not listed");
  }
}
