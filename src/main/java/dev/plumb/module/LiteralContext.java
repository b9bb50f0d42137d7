package dev.plumb.module;

import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Content;
import dev.plumb.value.FileTree;
import dev.plumb.value.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Used where no host is known: accepts files, templates and conditions as they are. */
final class LiteralContext implements ArgContext {

  private final List<Diagnostic> mistakes = new ArrayList<>();
  private boolean isIncomplete;

  /** Returns what {@link #refuse} has received; only the caller knows which of it is meant. */
  List<Diagnostic> mistakes() {
    return mistakes;
  }

  @Override
  public void refuse(List<Diagnostic> found) {
    mistakes.addAll(found);
  }

  /**
   * Returns whether a value lacks variables or the files of a directory, which a module may
   * require.
   */
  boolean isIncomplete() {
    return isIncomplete;
  }

  @Override
  public Value render(Value value) {
    return value;
  }

  @Override
  public Content file(String name, Place place) {
    return Content.utf8("");
  }

  @Override
  public FileTree folder(String name, String ignoreFile, Place place) {
    isIncomplete = true;
    return new FileTree(name, List.of());
  }

  @Override
  public Content template(String name, Place place) {
    return Content.utf8("");
  }

  @Override
  public Optional<Value> variable(String name) {
    isIncomplete = true;
    return Optional.empty();
  }

  @Override
  public boolean holds(Value expression) {
    return true;
  }

  /** Returns whether one template yields all arguments. */
  static boolean isTemplate(Value given, List<Argument> args) {
    return given instanceof Value.Text text
        && text.template()
        && args.stream().noneMatch(Argument::freeForm)
        && text.text().strip().matches(text.place().language().interpolation());
  }

  static boolean hasTemplate(Value value) {
    return switch (value) {
      case Value.Text text -> text.template();
      case Value.Items items -> items.list().stream().anyMatch(LiteralContext::hasTemplate);
      case Value.Entries entries ->
          entries.map().entrySet().stream()
              .anyMatch(entry ->
                  entries.place().language().hasInterpolation(entry.getKey())
                      || hasTemplate(entry.getValue()));
      case Value.Num _, Value.Bool _, Value.Null _, Value.Unknown _ -> false;
    };
  }
}
