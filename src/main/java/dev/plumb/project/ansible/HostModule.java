package dev.plumb.project.ansible;

import dev.plumb.remote.Command;
import dev.plumb.state.Probe;

/** Runs one of Ansible's modules on the host. Its check mode is the probe. */
final class HostModule extends PluginModule {
  private final ModuleProgram program;
  private final String defaultPython;

  /**
   * @param defaultPython the interpreter on hosts without {@code ansible_python_interpreter}
   */
  HostModule(String name, ModuleProgram program, String defaultPython) {
    super(name);
    this.program = program;
    this.defaultPython = defaultPython;
  }

  @Override
  public Probe<Answer> probe(Spec spec) {
    return program.hasCheckMode()
        ? Probe.of(command(spec, true).unshared(), this::read)
        : Probe.constant(unprobed());
  }

  @Override
  public Probe<Answer> probePromisedReadOnly(Spec spec) {
    return Probe.of(command(spec, false).unshared(), this::read)
        .map(answer ->
            answer.verdict() == Verdict.FAILED
                ? answer
                : new Answer(Verdict.UNCHANGED, answer.result()));
  }

  @Override
  Command command(Spec spec, boolean check) {
    String python = spec.ansiblePythonInterpreter().orElse(defaultPython);

    return program.command(spec.passed(), python.startsWith("auto") ? "auto" : python, check);
  }
}
