package dev.plumb.tool.adopt;

import dev.plumb.change.Change;
import dev.plumb.module.internal.PlacesContents.Placed;
import dev.plumb.tool.adopt.CheckedHost.Call;
import dev.plumb.tool.adopt.CheckedHost.Trial;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.Sha256;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Finds the calls of the host that use some files of the project, and what edits do to them. */
final class SourceUsers {

  private final CheckedHost host;
  private final IdentityHashMap<Call, Trial> originals = new IdentityHashMap<>();

  /** The contents that the edits must keep giving, by the changes that have found them. */
  private final IdentityHashMap<Change, Sha256> adopted = new IdentityHashMap<>();

  private final Supplier<Set<Path>> codeOfOthers;
  private @Nullable Set<Path> code;

  /**
   * @param codeOfOthers returns the files that plays, and the tasks of other hosts, evaluate
   */
  SourceUsers(CheckedHost host, Supplier<Set<Path>> codeOfOthers) {
    this.host = host;
    this.codeOfOthers = codeOfOthers;
  }

  /** Returns whether the project evaluates a file, so that it must get no text without escapes. */
  boolean isCode(Path file) {
    if (code == null) {
      Set<Path> named = new HashSet<>(codeOfOthers.get());
      for (Call call : host.calls()) {
        named.addAll(original(call).read().keySet());
        call.variables().values().forEach(value -> named.add(WorkingTree.locate(value.place())));
      }
      code = named.stream().map(WorkingTree::real).collect(Collectors.toSet());
    }
    return code.contains(WorkingTree.real(file));
  }

  CheckedHost host() {
    return host;
  }

  static Map<Path, String> texts(Map<Path, Bytes> edits) {
    Map<Path, String> texts = new HashMap<>();
    edits.forEach((path, content) -> texts.put(path, content.text()));
    return texts;
  }

  private static Optional<Path> sourceOf(Placed file) {
    return file.source().map(name -> WorkingTree.real(Path.of(name)));
  }

  /** Returns whether a spec copies one of some files. */
  static boolean copies(Record spec, Set<Path> files) {
    return CheckedHost.placed(spec).stream()
        .flatMap(each -> sourceOf(each).stream())
        .anyMatch(files::contains);
  }

  /** Returns a call as the stored files give it. */
  Trial original(Call call) {
    return originals.computeIfAbsent(call, _ -> host.again(call, Map.of()));
  }

  List<Call> of(Set<Path> files) {
    return host.calls().stream()
        .filter(call ->
            copies(call.call().spec(), files)
                || original(call).read().keySet().stream()
                    .map(WorkingTree::real)
                    .anyMatch(files::contains))
        .toList();
  }

  /**
   * Requires that edits give the content that a change has found, and that each other file which
   * they change becomes what the host has too.
   */
  void prove(Map<Path, Bytes> edits, Call own, Change change, Sha256 found, WorkingTree tree) {
    IdentityHashMap<Change, Sha256> wanted = new IdentityHashMap<>(adopted);
    wanted.put(change, found);
    Map<Path, String> drafts = texts(edits);
    for (Call call : of(edits.keySet())) {
      if (!holds(call, host.again(call, drafts), edits, wanted)) {
        String place = tree.shown(call.call().instance().task().location().place());
        throw new NotAdoptableException(
            call.ended().result().equals(own.ended().result())
                ? "An edit of its source does not give the host's files. See the task at "
                    + place
                    + "."
                : "The task \"%s\" at %s has the same source, and the host lacks the change there. Give the two their own sources, or use a variable."
                    .formatted(call.ended().result().label(), place));
      }
    }
    adopted.put(change, found);
  }

  private boolean holds(
      Call call, Trial trial, Map<Path, Bytes> edits, IdentityHashMap<Change, Sha256> wanted) {
    List<Placed> before = CheckedHost.placed(call.call().spec());
    List<Placed> after = trial.placed();
    if (before.isEmpty() || after.size() != before.size()) {
      return trial.spec().equals(Optional.of(call.call().spec()));
    }
    Map<String, Change> changes = new HashMap<>();
    call.ended().changes().forEach(change -> changes.put(change.property(), change));
    for (int i = 0; i < before.size(); i++) {
      Content old = before.get(i).content();
      Placed next = after.get(i);
      Sha256 now =
          sourceOf(next).map(edits::get).map(Bytes::sha256).orElse(next.content().sha256());
      Optional<Change> change = Optional.ofNullable(changes.get(next.property()));
      boolean isAsOnHost =
          change.filter(wanted::containsKey).isPresent()
              ? now.equals(wanted.get(change.get()))
              : now.equals(old.sha256())
                  || change.filter(each -> DriftedFile.hasFound(each, now)).isPresent();
      if (!isAsOnHost) {
        return false;
      }
    }
    return true;
  }
}
