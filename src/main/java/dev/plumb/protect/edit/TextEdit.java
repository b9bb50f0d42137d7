package dev.plumb.protect.edit;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.engine.prepare.ModuleCall;
import dev.plumb.host.files.FileEditModule;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.PathUse;
import dev.plumb.module.internal.ReadsSomeLines;
import dev.plumb.module.internal.SpecValues;
import dev.plumb.value.Bytes;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** A call that changes a part of a file, as a function of the file's content. */
record TextEdit(ModuleCall<?, ?> call, RemotePath path, UnaryOperator<Bytes> edit) {

  @SuppressWarnings("unchecked") // A decorator has the spec of its module.
  static <S extends Record> Optional<TextEdit> of(ModuleCall<S, ?> call) {
    if (!(DecoratedModule.innermost(call.module()) instanceof FileEditModule<?> inner)
        || call.footprint().paths().stream().noneMatch(PathUse::changes)) {
      return Optional.empty();
    }
    FileEditModule<S> module = (FileEditModule<S>) inner;
    return Optional.of(
        new TextEdit(
            call, module.options(call.spec()).path(), text -> module.edit(call.spec(), text)));
  }

  /** Returns the new content; the same if the edit fails, which its task reports. */
  Bytes apply(Bytes content) {
    try {
      return edit.apply(content);
    } catch (BadInputException | IllegalArgumentException _) {
      return content;
    }
  }

  boolean mayNotice(List<String> changedLines) {
    try {
      return !(call.spec() instanceof ReadsSomeLines spec)
          || changedLines.stream().anyMatch(spec::mayNotice);
    } catch (BadInputException | IllegalArgumentException _) {
      return true;
    }
  }

  boolean holds(Bytes content) {
    return apply(content).equals(content);
  }

  /** Returns whether it takes something out. That is a sequence with a task that adds it. */
  boolean removes() {
    Record spec = call.spec();
    return SpecValues.word(spec, "state").endsWith("absent")
        || Stream.of("replace", "block")
            .anyMatch(text -> SpecValues.has(spec, text) && SpecValues.word(spec, text).isEmpty());
  }
}
