package dev.plumb.builtin.command;

import static org.assertj.core.api.Assertions.assertThat;

import dev.plumb.change.Plan;
import dev.plumb.module.ModuleHarness;
import dev.plumb.value.Content;
import java.util.List;
import org.junit.jupiter.api.Test;

class ScriptModuleTest {

  private final ModuleHarness<ScriptModule.Spec, CommandState> script =
      ModuleHarness.of(new ScriptModule())
          .withFile("files/a.sh", Content.utf8("#!/bin/sh\necho \"$1\"\n"));

  @Test
  void sendsAndRunsTheScript() {
    script
        .plan("cmd: files/a.sh 'x y' z", new CommandState.Due())
        .acts(
            Plan.CheckVerdict.UNKNOWN,
            """
            script: not run -> run
              run script  x y z on the directory files/a.sh 'x y' z
            """);
    assertThat(script.read("cmd: files/a.sh 'x y' z").words()).isEqualTo(List.of("", "x y", "z"));
  }

  @Test
  void obeysGuards() {
    script.plan("{cmd: files/a.sh, creates: /x}", new CommandState.NotDue("/x exists")).isInSync();
  }
}
