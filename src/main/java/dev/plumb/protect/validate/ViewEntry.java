package dev.plumb.protect.validate;

import dev.plumb.engine.prepare.TaskInstance;
import dev.plumb.remote.Command;
import dev.plumb.remote.Exec;
import dev.plumb.remote.RunAs;
import dev.plumb.value.Bytes;
import dev.plumb.value.HostName;
import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.Optional;

/** What a task adds to the view of its host. */
public sealed interface ViewEntry {

  Source source();

  /**
   * The task behind an entry.
   *
   * @param host whose task it is, also if it is delegated
   * @param hidden whether it has {@code no_log}
   */
  record Source(TaskInstance task, String name, HostName host, boolean hidden) {}

  /** The functions of {@code view-run.sh} that change a path. */
  enum Operation {
    WRITE,
    DIRECTORY,
    SYMLINK,
    REMOVE,
    PERMISSIONS
  }

  /** A pending change that the view has. */
  record Edit(
      Source source, Operation operation, RemotePath path, List<String> arguments, Bytes content)
      implements ViewEntry {}

  /** A pending change that the view lacks. */
  record Gap(Source source, Kind kind, String name) implements ViewEntry {

    /** What is missing. */
    enum Kind {
      /** A file or tree that only an apply can make, such as a certificate. */
      FILE,
      /** A path that matters only to a validator that names it, such as a new home directory. */
      PLACE,
      ACCOUNT,
      /** A package or another resource, by its kind and name. */
      RESOURCE,
      /** Whatever an installation brings with it. */
      PACKAGE,
      /** Whatever a service makes when it starts, such as its log. */
      START,
      /** Whatever a command does, or another task whose effects a check cannot know. */
      COMMAND
    }

    String describe() {
      return source.hidden() || name.isEmpty()
          ? "the task \"%s\" has to run first".formatted(source.name())
          : "it needs %s, which the task \"%s\" has yet to install or change"
              .formatted(name, source.name());
    }
  }

  /**
   * A command that judges the view as the entries before it leave it.
   *
   * @param file the file that it must approve, which {@code %s} stands for
   * @param subject the unit or cluster, for a validator that no task names
   */
  record Validator(
      Source source,
      String title,
      Command command,
      RunAs user,
      Optional<Edit> file,
      Optional<KnownProgram> program,
      Optional<String> subject)
      implements ViewEntry {

    /** Returns the validator that a task names. */
    public static Validator of(Source source, Command command, RunAs user, Optional<Edit> file) {
      String title =
          file.map(edit -> command.toString().replace("%s", edit.path().value()))
              .orElse(command.toString());
      return new Validator(
          source, title, command, user, file, KnownProgram.runBy(command), Optional.empty());
    }

    /** Returns the same validator for another task. */
    public Validator of(Source other) {
      return new Validator(other, title, command, user, file, program, subject);
    }

    /** Returns the units that load what it reads, without {@code .service}. */
    List<String> units() {
      return program.map(known -> known.unitsOf(subject.orElse(""))).orElse(List.of());
    }

    /** Returns whether a line of its output is an error of its files, whatever the status is. */
    boolean findsFault(String line) {
      return subject.filter(line::contains).isPresent()
          && program.orElseThrow().errors().matcher(line).find();
    }

    List<String> errors(Exec.Exited result) {
      List<String> lines = HostView.lines(result);
      return result.succeeded() ? lines.stream().filter(this::findsFault).toList() : lines;
    }

    String commandLine() {
      return String.join(" ", command.words());
    }
  }
}
