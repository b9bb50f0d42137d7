package dev.plumb.tool.twin;

import dev.plumb.diagnostic.Place;
import dev.plumb.engine.event.TaskResult;
import dev.plumb.engine.hook.CallObserver;
import dev.plumb.engine.vars.InputUses;
import dev.plumb.project.playbook.Task;
import dev.plumb.remote.Target;
import dev.plumb.value.HostName;
import dev.plumb.value.Value;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Records what each task of some runs has used and done. Thread-safe. */
final class Traces implements InputUses, CallObserver {
  private final ScopedValue<Trace> current = ScopedValue.newInstance();
  private final Map<List<Object>, Trace> traces = new LinkedHashMap<>();
  private final Map<String, Path> realPaths = new HashMap<>();
  private final Map<List<String>, Trace.Definition> definitions = new HashMap<>();
  private final Set<Trace.Definition> ofConnections = new HashSet<>();
  private final Map<HostName, Target> logins = new HashMap<>();
  private int ended;

  synchronized Trace of(HostName host, Place place) {
    return traces.computeIfAbsent(
        List.of(host, place.toString()), _ -> new Trace(host, place, real(place.source().name())));
  }

  private Trace of(HostName host, Task task) {
    Trace trace = of(host, task.location().place());
    trace.task = Optional.of(task);
    return trace;
  }

  synchronized Path real(String name) {
    try {
      return realPaths.computeIfAbsent(name, _ -> ChangedFile.real(Path.of(name)));
    } catch (InvalidPathException _) {
      return Path.of("");
    }
  }

  @Override
  public <T> T preparing(HostName host, Task task, Supplier<T> work) {
    Trace trace;
    synchronized (this) {
      trace = of(host, task);
    }
    return ScopedValue.where(current, trace).call(work::get);
  }

  @Override
  public synchronized void variable(
      HostName host, Optional<Task> task, String name, Optional<Value> found) {
    Place place = found.map(Value::place).orElse(Place.NONE);
    Trace.Definition definition =
        definitions.computeIfAbsent(
            List.of(name, place.toString()),
            _ ->
                new Trace.Definition(
                    name,
                    Optional.of(place).filter(Place::known).map(at -> real(at.source().name())),
                    place.toString(),
                    place.line(),
                    place.known() ? lastLine(found.orElseThrow()) : 0));
    if (current.isBound()) {
      current.get().variables.add(definition);
    } else if (task.isPresent()) {
      of(host, task.get()).variables.add(definition);
    } else {
      ofConnections.add(definition);
    }
  }

  private static int lastLine(Value value) {
    int[] last = {value.place().line()};
    value.forEachScalar(part -> last[0] = Math.max(last[0], part.place().line()));
    return last[0];
  }

  @Override
  public synchronized void file(Path path) {
    if (current.isBound()) {
      current.get().files.add(real(path.toString()));
    }
  }

  @Override
  public synchronized void ended(EndedCall call) {
    of(call.result().host(), call.result().place()).add(call.call(), call.result());
    call.target().ifPresent(target -> logins.put(target.host(), target));
  }

  synchronized Trace add(TaskResult result) {
    Trace trace = of(result.host(), result.place());
    trace.add(result);
    if (trace.order == 0) {
      trace.order = ++ended;
    }
    return trace;
  }

  /** Returns the traces of the tasks that have had their turn. */
  synchronized List<Trace> ended() {
    return traces.values().stream().filter(trace -> trace.order > 0).toList();
  }

  /** Returns the variables that were read for a connection or a play, and so for no one task. */
  synchronized Set<Trace.Definition> ofConnections() {
    return Set.copyOf(ofConnections);
  }

  /** Returns how a task has last logged in to a host. */
  synchronized Optional<Target> login(HostName host) {
    return Optional.ofNullable(logins.get(host));
  }
}
