package dev.plumb.builtin.service;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.builtin.service.SupervisorctlModule.State;
import dev.plumb.change.Plan.CheckVerdict;
import dev.plumb.module.ModuleHarness;
import dev.plumb.remote.Exec;
import dev.plumb.state.Reading;
import java.util.Map;
import org.junit.jupiter.api.Test;

class SupervisorctlModuleTest {

  private static final State FOUND =
      new State.Programs(Map.of("one", "RUNNING", "two:a", "STOPPED", "two:b", "RUNNING"));

  private final ModuleHarness<SupervisorctlModule.Spec, State> supervisor =
      ModuleHarness.of(new SupervisorctlModule()).withReadOnly("supervisorctl");

  @Test
  void startsAndStops() {
    supervisor.plan("{name: one, state: started}", FOUND).isInSync();
    supervisor
        .plan("{name: 'two:', state: started}", FOUND)
        .needs("program: stopped, running -> started\n  run supervisorctl start two:a");
    supervisor.plan("{name: 'two:a', state: stopped}", FOUND).isInSync();
    supervisor
        .plan("{name: all, state: stopped, config: /c}", FOUND)
        .needs("program: running, stopped -> stopped\n  run supervisorctl -c /c stop one two:b");
  }

  @Test
  void restartsWithTheNewestConfiguration() {
    supervisor
        .plan("{name: one, state: restarted}", FOUND)
        .acts(
            CheckVerdict.CHANGES,
            """
            program: running -> restarted
              run supervisorctl update
              run supervisorctl restart one
            """);
    supervisor
        .plan("{name: new, state: restarted}", FOUND)
        .acts(
            CheckVerdict.CHANGES,
            """
            program: unknown -> restarted
              run supervisorctl update
              run supervisorctl restart new
            """);
  }

  @Test
  void sendsSignals() {
    supervisor
        .plan("{name: one, state: signalled, signal: HUP}", FOUND)
        .acts(CheckVerdict.CHANGES, "signal: none -> HUP\n  run supervisorctl signal HUP one");
    supervisor.plan("{name: 'two:a', state: signalled, signal: HUP}", FOUND).isInSync();
  }

  @Test
  void addsAndRemoves() {
    supervisor.plan("{name: two, state: present}", FOUND).isInSync();
    supervisor
        .plan("{name: new, state: present}", FOUND)
        .needs(
            """
            program: absent -> present
              run supervisorctl reread
              run supervisorctl add new
            """);
    supervisor.plan("{name: new, state: absent}", FOUND).isInSync();
    supervisor
        .plan("{name: two, state: absent, stop_before_removing: true}", FOUND)
        .needs(
            """
            program: present -> absent
              run supervisorctl stop two:b
              run supervisorctl remove two
            """);
    supervisor.plan("{name: one, state: absent}", FOUND).isBlocked("Program runs");
  }

  @Test
  void isBlockedByAMissingProgram() {
    supervisor
        .plan("{name: new, state: started}", FOUND)
        .isBlocked("No such program")
        .fixableByEarlierTask()
        .withDetail(
            """
            supervisord has no program "new". A task before this one can add it, when its configuration describes it:
                supervisorctl: name=new state=present\
            """);
  }

  @Test
  void keepsThePasswordOutOfTheCommand() {
    supervisor
        .plan(
            "{name: 'two:a', state: started, server_url: http://h:9001, username: u, password: p%}",
            FOUND)
        .needs(
            """
            program: stopped -> started
              run supervisorctl -c /dev/stdin start two:a
            """);
  }

  @Test
  void readsAnswers() {
    assertThat(
            SupervisorctlModule.parse(
                Exec.Exited.of(
                    3,
                    """
                    one                              RUNNING   pid 27505, uptime 0:00:02
                    two:a                            STOPPED   Not started
                    bad                              FATAL     Exited too quickly (process log may have details)
                    """,
                    "")))
        .isEqualTo(
            Reading.of(
                new State.Programs(Map.of("one", "RUNNING", "two:a", "STOPPED", "bad", "FATAL"))));
    assertThat(
            SupervisorctlModule.parse(
                Exec.Exited.of(4, "unix:///run/supervisor.sock no such file\n", "")))
        .isEqualTo(
            Reading.of(
                new State.Unavailable(
                    "supervisord does not run: unix:///run/supervisor.sock no such file")));
    assertThat(SupervisorctlModule.parse(Exec.Exited.of(1, "Server requires authentication\n", "")))
        .isInstanceOf(Reading.Unreadable.class);
    assertThat(SupervisorctlModule.parse(Exec.Exited.of(0, "", "")))
        .isEqualTo(Reading.of(new State.Programs(Map.of())));
  }

  @Test
  void rejectsWhatSupervisorctlWouldMisread() {
    String module = "Invalid arguments: The module supervisorctl ";
    supervisor.rejects(
        "{name: '-c x', state: started}",
        module + "must have the name of a program or a group, but was given \"-c x\".");
    supervisor.rejects(
        "{name: x, state: signalled}",
        module + "must have a \"signal\" such as HUP with the state signalled, and only then.");
  }
}
