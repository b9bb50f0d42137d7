package dev.plumb.module;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.plumb.change.Change;
import dev.plumb.change.Plan;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.state.Probe;
import dev.plumb.state.Reading;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ModuleHarnessTest {

  record LampSpec(@Arg(doc = "Whether it shines.", example = "true") boolean lit) {}

  /** Expects and asks what its arguments name. */
  record Lamp(boolean expects, Command question) implements TaskModule<LampSpec, Boolean> {
    @Override
    public ModuleInfo<LampSpec> info() {
      return ModuleInfo.of("lamp", LampSpec.class, "Keeps a lamp lit.");
    }

    @Override
    public Probe<Boolean> probe(LampSpec spec) {
      // Wrong for a test that cannot distinguish a missing file from a hidden one.
      return question.words().contains("-r")
          ? Probe.of(question, exited -> Reading.of(exited.succeeded()))
          : Probe.holds(question);
    }

    @Override
    public Plan<Boolean> plan(LampSpec spec, Boolean lit) {
      return spec.lit() == lit
          ? Plan.inSync()
          : Plan.of(List.of(Change.of("lit", lit, spec.lit(), Step.run("switch"))), expects);
    }
  }

  @Test
  void acceptsModuleWhoseExpectedStateIsInSync() {
    ModuleHarness.of(new Lamp(true, Command.of("test", "-e", "/run/lit")))
        .plan("lit: true", false)
        .needs(
            """
            lit: false -> true
              run switch
            """);
  }

  @Test
  void failsModuleThatIsNotIdempotent() {
    var lamp = ModuleHarness.of(new Lamp(false, Command.of("test", "-e", "/run/lit")));

    assertThatThrownBy(() -> lamp.plan("lit: true", false))
        .hasMessageContaining("A second run would change the host again.");
  }

  @Test
  void failsModuleThatReadsADeniedProbeAsAbsence() {
    var lamp = ModuleHarness.of(new Lamp(true, Command.of("test", "-r", "/run/lit")));

    assertThatThrownBy(() -> lamp.plan("lit: true", false))
        .hasMessageContaining("test -r /run/lit, ended with status 1; read: Observed[state=false]");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "rm -f /x",
        "cat /x | tee /y",
        "echo > /etc/x",
        "if test -e /x; then systemctl restart y; fi",
        "v=$(mktemp)",
        "find / -name x -delete",
        "[ -e /x ] && sed -i s/a/b/ /x",
      })
  void rejectsCommandsThatChangeTheHost(String line) {
    assertThat(ReadOnlyCommands.objection(Command.shell(line))).isPresent();
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "command -v curl 2>/dev/null || command -v wget",
        "for f; do v=$(cat \"$f\") && printf '%s > %s\\0' \"$v\" \"$f\"; done",
        "if [ -e /x ]; then systemctl show y 2>&1; else echo no >&2; fi",
        "dpkg-query -W | sort | head -1",
      })
  void acceptsReadOnlyCommands(String line) {
    assertThat(ReadOnlyCommands.objection(Command.shell(line))).isEmpty();
  }

  /** Writes two files, by a step that shows the path or by one that does not; declares one. */
  private record Untidy(boolean hidden) implements TaskModule<Untidy.Spec, String> {

    record Spec(@Arg(doc = "The file.", example = "/a") RemotePath target) {}

    @Override
    public ModuleInfo<Spec> info() {
      return ModuleInfo.of("untidy", Spec.class, "Writes too much.");
    }

    @Override
    public Footprint footprint(Spec spec) {
      return Footprint.NONE.writes(spec.target());
    }

    @Override
    public Probe<String> probe(Spec spec) {
      return Probe.constant("old");
    }

    @Override
    public Plan<String> plan(Spec spec, String state) {
      RemotePath other = RemotePath.of(spec.target() + ".other");
      return Plan.converge(
          "file",
          state,
          "new",
          Step.run("touch", spec.target().value()),
          hidden
              ? Step.run("touch", other.value())
              : Step.Write.of(other, Content.utf8(""), Optional.empty()));
    }
  }

  @Test
  void rejectsAWriteOutsideTheFootprint() {
    assertThatThrownBy(() -> ModuleHarness.of(new Untidy(false)).plan("target: /a", "old"))
        .hasMessageStartingWith(
            "The steps change /a.other, but the footprint allows changes only of [/a].");
  }

  @Test
  void findsWhatAProgramChangesOutsideTheFootprint(@TempDir Path directory) {
    assertThatThrownBy(() ->
            LocalModuleRunner.in(directory)
                .apply(ModuleHarness.of(new Untidy(true)), "target: " + directory + "/a"))
        .hasMessageStartingWith("The steps change " + directory + "/a.other, but");
  }
}
