package dev.plumb.project.yamlmodule;

import dev.plumb.host.files.FileCommands;
import dev.plumb.host.files.Permissions;
import dev.plumb.module.internal.RefusingStep;
import dev.plumb.remote.Command;
import dev.plumb.remote.Step;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import dev.plumb.value.Value;
import java.util.List;
import java.util.Optional;

/**
 * One step that moves a property.
 *
 * @param when the step is left out unless this holds
 */
record StepDeclaration(Optional<Value> when, Action action) {

  /** What the step does. */
  sealed interface Action {

    /** Runs a program. */
    record Run(List<Value> words, Optional<Value> input) implements Action {}

    /** Creates a directory and those above it, unless it exists; sets the given permissions. */
    record Directory(Value path, Optional<Value> mode, Optional<Value> owner, Optional<Value> group)
        implements Action {}

    /** Removes a file or a link, unless it is missing. */
    record Remove(Value path) implements Action {}

    /** Fails with a message. */
    record Refuse(Value message) implements Action {}

    /** Writes a file. */
    record Write(
        Value path,
        Value content,
        Optional<Value> mode,
        Optional<Value> owner,
        Optional<Value> group,
        List<Value> validate)
        implements Action {}
  }

  /** The step, unless its condition does not hold. */
  Optional<Step> step(Environment environment) {
    if (when.isPresent() && !environment.holds(when.get())) {
      return Optional.empty();
    }
    return Optional.of(
        switch (action) {
          case Action.Run(List<Value> words, Optional<Value> input) -> {
            Command command = Command.of(environment.words(words));
            yield new Step.Run(
                input
                    .map(text -> command.withInput(Bytes.utf8(environment.text(text))))
                    .orElse(command));
          }
          case Action.Refuse(Value message) -> RefusingStep.of(environment.text(message));
          case Action.Directory directory -> step(directory, environment);
          case Action.Remove(Value path) ->
              FileCommands.remove(environment.typed(path, RemotePath::of), false);
          case Action.Write write ->
              new Step.Write(
                  environment.typed(write.path(), RemotePath::of),
                  Content.utf8(environment.text(write.content())),
                  write.mode().map(environment::mode),
                  write.owner().map(name -> environment.typed(name, UserName::of)),
                  write.group().map(name -> environment.typed(name, UserName::of)),
                  write.validate().isEmpty()
                      ? Optional.empty()
                      : Optional.of(Command.of(environment.words(write.validate()))),
                  false,
                  true);
        });
  }

  private static Step step(Action.Directory directory, Environment environment) {
    RemotePath path = environment.typed(directory.path(), RemotePath::of);
    Permissions owners =
        new Permissions(
            Optional.empty(),
            directory.owner().map(name -> environment.typed(name, UserName::of)),
            directory.group().map(name -> environment.typed(name, UserName::of)));
    return FileCommands.keepFolder(path, owners, directory.mode().map(environment::mode));
  }
}
