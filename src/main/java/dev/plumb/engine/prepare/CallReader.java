package dev.plumb.engine.prepare;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.files.LocalFiles;
import dev.plumb.engine.vars.ConnectionOptions;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.HostVars;
import dev.plumb.engine.vars.RunVars;
import dev.plumb.module.ModuleRegistry;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.TaskModule;
import dev.plumb.playbook.Task;
import dev.plumb.remote.RunAs;
import dev.plumb.state.Probe;
import dev.plumb.template.Templates;
import dev.plumb.value.HostName;
import dev.plumb.value.Redaction;
import dev.plumb.value.Value;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the call of a module from a task: renders its arguments and keywords, and reads the spec.
 */
record CallReader(
    RunVars run,
    Templates templates,
    LocalFiles files,
    Redaction redaction,
    ConnectionOptions connection) {

  /** So few hosts keep their probes: that of a large directory takes long to create. */
  private static final int FEW_HOSTS = 10;

  <S extends Record, T> ModuleCall<S, T> read(
      ModuleRegistry.RegisteredModule<S, T> entry,
      TaskInstance instance,
      HostVars host,
      int index,
      Optional<Value> item,
      Map<String, Value> local,
      HostScope scope) {
    Task task = instance.task();
    PlumbModule<S, T> module = entry.module();
    CommandLimits limits = new CommandLimits(task, templates, redaction, scope);
    RunAs runAs = new TaskUser(task, host, connection, templates, scope).runAs();
    Optional<HostName> delegate =
        task.inherited()
            .options()
            .delegateTo()
            .map(value -> delegate(value, scope))
            .filter(other -> !other.equals(host.host()));
    S spec =
        entry
            .reader()
            .read(
                task.args(),
                task.location().module(),
                task.has(ModuleTrait.KEEPS_TEMPLATES)
                    ? UnrenderedArgs.INSTANCE
                    : new RenderedArgs(
                        templates,
                        files,
                        redaction,
                        instance,
                        scope,
                        delegate.map(run::host).orElse(host),
                        runAs,
                        true));
    return new ModuleCall<>(
        instance,
        index,
        item,
        local,
        module,
        spec,
        new WeakProbe<>(() -> probe(task, module, spec), run.inventorySize() <= FEW_HOSTS),
        runAs,
        delegate,
        limits.environment(),
        limits.timeout(),
        task.inherited().noLog().map(value -> templates.holds(value, scope)).orElse(false));
  }

  private static <S extends Record, T> Probe<T> probe(Task task, PlumbModule<S, T> module, S spec) {
    if (!(module instanceof TaskModule<S, T> alone)) {
      return module.probe(spec);
    }
    return task.declaredReadOnly()
        ? alone.probePromisedReadOnly(spec)
        : task.readsResult() ? alone.probe(spec) : alone.probeWithoutResult(spec);
  }

  private HostName delegate(Value written, HostScope scope) {
    String name = templates.render(written, scope).toString();
    try {
      HostName other = new HostName(name);
      scope.delegatedTo(other);
      return other;
    } catch (IllegalArgumentException e) {
      throw new BadInputException(
          "Invalid host name", written.place(), "\"delegate_to\" " + e.getMessage() + ".");
    }
  }
}
