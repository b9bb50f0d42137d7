package dev.plumb.engine.drift;

import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.session.Batch;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.session.StepResults;
import dev.plumb.module.Findings;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.ShellScript;
import dev.plumb.remote.Step;
import dev.plumb.restore.ProbedCall;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Sha256;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Looks at the paths of a footprint before and after a change, in the same request, if the module
 * has no findings for them. Thread-safe.
 */
public final class PathObserver {
  private static final ShellScript OBSERVE = ShellScript.of(PathObserver.class, "observe-paths.sh");

  /** What was at the paths of a call. */
  public record Observed(
      Map<RemotePath, Findings.Entry> before, Map<RemotePath, Findings.Entry> after) {}

  private final Map<List<Object>, Observed> byCall = new ConcurrentHashMap<>();

  /** Sends the changes of some calls within the frame that observes their paths. */
  StepResults around(List<DriftTracker.Call> calls, Function<Batch.Frame, StepResults> send) {
    Map<RemotePath, String> paths = new LinkedHashMap<>();
    calls.forEach(call -> addPaths(call, paths));
    if (paths.isEmpty()) {
      return send.apply(Batch.Frame.NONE);
    }
    // The name in place of $0 keeps the paths of hidden tasks out of -vv.
    Step look =
        new Step.Run(
            Command.of(
                Stream.concat(
                        Stream.of(
                            "/bin/sh", "-c", OBSERVE.text(), "describe the paths of a change"),
                        paths.values().stream())
                    .toList()));
    StepResults results = send.apply(new Batch.Frame(List.of(look), List.of(look)));
    List<Exec> answers = results.ofFrame().getOrDefault(look, List.of());
    if (!answers.isEmpty()) {
      Observed observed =
          new Observed(
              read(paths.keySet(), answers.getFirst()),
              answers.size() > 1 ? read(paths.keySet(), answers.getLast()) : Map.of());
      calls.forEach(call -> byCall.put(key(call.session(), call.call()), observed));
    }
    return results;
  }

  /** A prune removes only known content, so that of keys and data is not read. */
  private static void addPaths(DriftTracker.Call found, Map<RemotePath, String> paths) {
    ModuleCall<?, ?> call = found.call();
    if (call.instance().task().has(ModuleTrait.TAKES_COMMAND_LINE)) {
      return;
    }
    Footprint footprint = call.footprint();
    for (PathUse use : ProbedCall.unstatedPaths(call.module(), footprint, found.findings())) {
      boolean isRemovable = ProbedCall.isRemovable(use, call.module(), footprint);
      paths.put(use.path(), (isRemovable ? "c" : "") + use.path().value());
    }
  }

  private static Map<RemotePath, Findings.Entry> read(Set<RemotePath> paths, Exec answer) {
    String[] lines =
        answer instanceof Exec.Exited exited ? exited.stdout().text().split("\n") : new String[0];
    Map<RemotePath, Findings.Entry> found = new HashMap<>();
    if (lines.length == paths.size()) {
      paths.forEach(path -> found.put(path, entry(lines[found.size()])));
    }
    return found;
  }

  private static Findings.Entry entry(String line) {
    String content = line.substring(line.indexOf(' ') + 1);
    return switch (line.split(" ", 2)[0]) {
      case "MISSING" -> Findings.Entry.MISSING;
      case "DIRECTORY" -> new Findings.Entry(Findings.Type.DIRECTORY, "", "");
      case "LINK" -> new Findings.Entry(Findings.Type.LINK, "", content);
      case "FILE" -> new Findings.Entry(Findings.Type.FILE, "", Optional.of(new Sha256(content)));
      default -> new Findings.Entry(Findings.Type.OTHER, "", "");
    };
  }

  private static List<Object> key(HostSession session, ModuleCall<?, ?> call) {
    return List.of(session, call.instance(), call.index());
  }

  /** Returns what the change of a call has shown, once. */
  public Observed take(HostSession session, ModuleCall<?, ?> call) {
    return Objects.requireNonNullElse(
        byCall.remove(key(session, call)), new Observed(Map.of(), Map.of()));
  }
}
