package dev.plumb.engine;

import static dev.plumb.engine.ThingModule.is;
import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.file.StatModule;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.remote.ScriptedHost;
import dev.plumb.value.UserName;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Paths on hosts that are relative or begin with {@code ~}. */
class HostPathsTest {

  private static final Exec ABSENT = Exec.Exited.of(1, "", "stat: x: No such file or directory");

  private static final Command LOCAL_HOMES =
      Command.shell(
          "# home directories\nset -f; getent passwd root $(grep -o '^[a-zA-Z_][^:]*' /etc/passwd | head -n 500) | cut -d: -f1,6");

  @TempDir Path folder;

  private EngineFixture run;
  private ScriptedHost node;

  @BeforeEach
  void oneHost() {
    run = new EngineFixture(folder);
    node = run.host("node");
  }

  @Test
  void beginInTheHomeDirectoryOfTheirUser() {
    node.expect(Command.of("pwd"), is("/home/me\n"));
    node.expect(home(""), is("/home/me\n")).expect(home("app"), is("/srv/app\n"));
    node.expect(LOCAL_HOMES, is("root:/root\n"));
    RunAs app = RunAs.user(UserName.of("app"));
    expectStat(RunAs.LOGIN, "/home/me/a");
    expectStat(RunAs.LOGIN, "/home/me/b");
    expectStat(RunAs.LOGIN, "/srv/app/c");
    expectStat(app, "/srv/app/d");
    expectStat(app, "/home/me/e");

    run.apply(
        """
        - hosts: all
          module_defaults: {stat: {get_checksum: false}}
          tasks:
            - {name: a, stat: {path: a}}
            - {name: b, stat: {path: "${item}"}, loop: [~/b, $HOME/b]}
            - {name: c, stat: {path: ~app/c}}
            - {name: d, stat: {path: ~/d}, become: true, become_user: app}
            - {name: e, stat: {path: e}, become: true, become_user: app}
        """);

    assertThat(run.statuses())
        .containsExactly("node a ok", "node b ok", "node c ok", "node d ok", "node e ok");
  }

  /** Expects the questions of module stat about a path that does not exist. */
  private void expectStat(RunAs as, String path) {
    for (Command question : questions(ModuleHarness.of(new StatModule()), path)) {
      node.expect(
          as,
          question,
          question.words().getFirst().equals("stat") ? ABSENT : is("\n" + path + "\0"));
    }
  }

  private static <S extends Record, T> List<Command> questions(
      ModuleHarness<S, T> stat, String path) {
    S spec = stat.read("{path: %s, get_checksum: false}".formatted(path));
    return stat.module().probe(spec).questions();
  }

  @Test
  void needAUserThatExists() {
    node.expect(home("nobody2"), is("")).expect(LOCAL_HOMES, is("root:/root\n"));

    run.apply(
        """
        - hosts: all
          tasks:
            - {name: a, stat: {path: ~nobody2/a}}
        """);

    assertThat(run.results().getFirst().problem().orElseThrow().detail())
        .isEqualTo("node has no user \"nobody2\" with a home directory. Use an absolute path.");
  }

  private static Command home(String user) {
    return Command.of("sh", "-c", "getent passwd \"${1:-$(id -u)}\" | cut -d: -f6", "sh", user);
  }
}
