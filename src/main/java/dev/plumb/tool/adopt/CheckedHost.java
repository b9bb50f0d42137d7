package dev.plumb.tool.adopt;

import dev.plumb.change.Change;
import dev.plumb.engine.EngineRun;
import dev.plumb.engine.hook.CallObserver.EndedCall;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.engine.prepare.PreparedTask;
import dev.plumb.engine.prepare.Preparer;
import dev.plumb.engine.task.HostRun;
import dev.plumb.engine.vars.HostScope;
import dev.plumb.engine.vars.Moment;
import dev.plumb.module.PathUse;
import dev.plumb.module.Resource;
import dev.plumb.module.internal.PlacesContents;
import dev.plumb.module.internal.PlacesContents.Placed;
import dev.plumb.value.Content;
import dev.plumb.value.Value;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** A host at the end of its check, whose calls can be prepared again with drafts of files. */
record CheckedHost(EngineRun run, HostRun host, List<CheckedHost.Call> calls) {

  /**
   * @param variables what tasks had set by then
   */
  record Call(EndedCall ended, Map<String, Value> variables) {
    ModuleCall<?, ?> call() {
      return ended.call();
    }

    boolean uses(Predicate<PathUse> wanted) {
      return ended.target().isPresent() && call().footprint().paths().stream().anyMatch(wanted);
    }
  }

  /**
   * @param spec empty if the call cannot be prepared
   * @param read the templates and what they include, in order, with the texts that were used
   */
  record Trial(Optional<Record> spec, Map<Path, String> read) {
    List<Placed> placed() {
      return spec.map(CheckedHost::placed).orElse(List.of());
    }
  }

  /** Returns the files of a spec. Only those that are copied have a source. */
  static List<Placed> placed(Record spec) {
    return withTemplates(spec)
        .map(each ->
            isRendered(each) ? new Placed(each.entry(), Optional.empty(), each.content()) : each)
        .toList();
  }

  /** Returns the template, in a directory of them, whose file a change writes. */
  static Optional<Path> templateInTree(Record spec, Change change) {
    return withTemplates(spec)
        .filter(each -> each.isWrittenBy(change) && isRendered(each))
        .findFirst()
        .flatMap(Placed::source)
        .map(WorkingTree::locate);
  }

  private static Stream<Placed> withTemplates(Record spec) {
    return spec instanceof PlacesContents files ? files.placed().stream() : Stream.empty();
  }

  /** Only a template has another name on the host than in its directory. */
  private static boolean isRendered(Placed file) {
    return file.content() instanceof Content.Inline
        && file.source().filter(source -> !source.endsWith(file.entry())).isPresent();
  }

  /** Returns whether a task keeps something present or absent. */
  boolean manages(Resource resource) {
    return calls.stream()
        .filter(call -> call.ended().target().isPresent())
        .flatMap(call -> call.call().footprint().resources().stream())
        .anyMatch(use -> use.manages() && use.resource().equals(resource));
  }

  /** Prepares a call again as if some templates had other texts. */
  Trial again(Call call, Map<Path, String> drafts) {
    restore(call);
    Map<Path, String> read = new LinkedHashMap<>();
    PreparedTask.Item item = drafting(run, drafts, read).prepareAgain(call.call(), host.vars());
    return new Trial(
        item instanceof PreparedTask.Item.Ready(ModuleCall<?, ?> ready)
            ? Optional.of(ready.spec())
            : Optional.empty(),
        read);
  }

  /**
   * Returns a preparer that uses drafts.
   *
   * @param read receives the files that it reads
   */
  static Preparer drafting(EngineRun run, Map<Path, String> drafts, Map<Path, String> read) {
    return run.shared()
        .tasks()
        .preparer()
        .drafting((name, stored) -> {
          Path path = WorkingTree.locate(name);
          String text = drafts.getOrDefault(WorkingTree.real(path), stored);
          read.putIfAbsent(path, text);
          return text;
        });
  }

  /** Returns what finds the variables of a call. */
  Function<String, Optional<Value>> variables(Call call) {
    restore(call);
    return new HostScope(
            run.vars(),
            host.vars(),
            call.call().instance().play(),
            Optional.of(call.call().instance().task()),
            call.call().loopVars(),
            Moment.EARLY)
        ::lookup;
  }

  private void restore(Call call) {
    call.variables().forEach(host.vars()::set);
  }
}
