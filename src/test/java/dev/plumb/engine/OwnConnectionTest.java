package dev.plumb.engine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.Step;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Connection variables that a task has or sets. */
class OwnConnectionTest {

  @TempDir Path folder;

  @Test
  void leadsToAnotherMachine() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node").expect(new Step.Run(Command.of("a")), Exec.Exited.of(0, "node", ""));
    // The fixture finds hosts by their address.
    run.host("address").expect(new Step.Run(Command.of("b")), Exec.Exited.of(0, "other", ""));
    run.host("new").expect(new Step.Run(Command.of("c")), Exec.Exited.of(0, "new", ""));

    run.apply(
        """
        - hosts: node
          gather_facts: false
          tasks:
            - {name: a, command: a, register: a}
            - {name: b, command: b, register: b, vars: {ansible_host: address}}
            - set_fact: {ansible_host: new}
            - {name: c, command: c, register: c}
            - {name: d, command: d, vars: {ansible_connection: winrm}, ignore_unreachable: true, register: d}
            - debug: {msg: "${a.stdout} ${b.stdout} ${c.stdout} ${d.unreachable?c} ${d.failed?c}"}
        """);

    assertThat(run.messages()).last().isEqualTo("node other new true false");
    assertThat(run.statuses()).contains("node d unreachable");
  }

  @Test
  void connectsEachPlayByItsOwnVariables() {
    EngineFixture run = new EngineFixture(folder);
    run.host("node").expect(new Step.Run(Command.of("b")), Exec.Exited.of(0, "node", ""));
    run.host("address").expect(new Step.Run(Command.of("a")), Exec.Exited.of(0, "other", ""));
    run.host("new").expect(new Step.Run(Command.of("c")), Exec.Exited.of(0, "new", ""));

    run.apply(
        """
        - {hosts: node, vars: {ansible_host: address}, tasks: [{command: a, register: a}]}
        - hosts: node
          tasks: [{command: b, register: b}, {set_fact: {found: new}}]
        - hosts: node
          vars: {ansible_host: "${found}"}
          tasks: [{command: c, register: c}, {debug: {msg: "${a.stdout} ${b.stdout} ${c.stdout}"}}]
        """);

    assertThat(run.messages()).last().isEqualTo("other node new");
  }
}
