package dev.plumb.cli.doc;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Place;
import dev.plumb.module.ArgContext;
import dev.plumb.module.DecoratedModule;
import dev.plumb.module.Footprint;
import dev.plumb.module.ModuleTrait;
import dev.plumb.module.PathUse;
import dev.plumb.module.PlumbModule;
import dev.plumb.module.ReadOnlyModule;
import dev.plumb.module.ResourceUse;
import dev.plumb.module.TaskModule;
import dev.plumb.restore.ProbedCall;
import dev.plumb.restore.Undoable;
import dev.plumb.value.Content;
import dev.plumb.value.FileTree;
import dev.plumb.value.Value;
import java.util.List;

/** The line of a module's page on undo and prune. It follows from the footprint of an example. */
final class ReversalNote implements ArgContext {
  private static final String IRREVERSIBLE = "An undo cannot take it back.";

  private static final String NOTHING = "An undo and a prune take nothing of it back.";

  private ReversalNote() {}

  static <S extends Record> String of(PlumbModule<S, ?> module) {
    if (DecoratedModule.innermost(module) instanceof Undoable<?, ?> own) {
      return own.reversal();
    }
    if (module instanceof ReadOnlyModule) {
      return NOTHING;
    }
    if (!(module instanceof TaskModule<S, ?> alone)
        || module.info().traits().contains(ModuleTrait.TAKES_COMMAND_LINE)) {
      return IRREVERSIBLE + " A prune does not list what it made.";
    }
    Footprint footprint = example(alone);
    if (footprint.reach() == Footprint.Reach.NAMED_FILES
        && footprint.paths().stream().noneMatch(PathUse::changes)
        && footprint.resources().stream().noneMatch(ResourceUse::manages)) {
      return NOTHING;
    }
    if (!ProbedCall.changesOnlyItsPaths(module, footprint)) {
      boolean isListed =
          footprint.resources().stream()
              .anyMatch(use -> use.manages() && !use.resource().name().isEmpty());
      return "An undo restores only files that plumb writes itself. A prune "
          + (isListed ? "only lists what it made." : "leaves what it made.");
    }
    if (footprint.paths().stream()
        .anyMatch(use -> ProbedCall.isRemovable(use, module, footprint))) {
      return "An undo restores its files. A prune removes those that it made.";
    }
    return "An undo restores its files. A prune removes only a new file whose content plumb has recorded.";
  }

  private static <S extends Record> Footprint example(TaskModule<S, ?> module) {
    for (Value args : ModuleExamples.arguments(module)) {
      try {
        return module.footprint(module.argReader().read(args, Place.NONE, new ReversalNote()));
      } catch (BadInputException _) {
        // This example needs the files or variables of a project.
      }
    }
    return Footprint.UNDECLARED;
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
    return new FileTree(name, List.of());
  }

  @Override
  public Content template(String name, Place place) {
    return file(name, place);
  }

  @Override
  public boolean holds(Value expression) {
    return true;
  }
}
