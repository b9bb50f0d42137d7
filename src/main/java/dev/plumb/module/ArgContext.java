package dev.plumb.module;

import dev.plumb.diagnostic.BadInputException;
import dev.plumb.diagnostic.Diagnostic;
import dev.plumb.diagnostic.Place;
import dev.plumb.value.Bytes;
import dev.plumb.value.Content;
import dev.plumb.value.FileMode;
import dev.plumb.value.FileSource;
import dev.plumb.value.FileTree;
import dev.plumb.value.HostName;
import dev.plumb.value.LocalDestination;
import dev.plumb.value.RemotePath;
import dev.plumb.value.Secret;
import dev.plumb.value.UnknownValueException;
import dev.plumb.value.Value;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What the reader of arguments needs to know of a task on a host: the engine's side of {@link
 * ArgReader}. Every method throws {@link BadInputException} for what is wrong in the playbook and
 * {@link UnknownValueException} for what cannot be known yet.
 */
public interface ArgContext {

  /** The value with its templates rendered. */
  Value render(Value value);

  /** Returns the arguments that follow from the task's keywords, unless the task sets them. */
  default Value.Entries impliedArgs() {
    return Value.Entries.EMPTY;
  }

  /** The named file on this machine. */
  Content file(String name, Place place);

  /** The text of the named file on this machine. */
  default String text(String name, Place place) {
    return file(name, place) instanceof Content.Inline(Bytes bytes) ? bytes.text() : "";
  }

  /** The named script on this machine, in a form that a host can run. */
  default Content program(String name, Place place) {
    return file(name, place);
  }

  /** This context, but encrypted files keep their text. */
  default ArgContext withoutDecryption() {
    return this;
  }

  /** The named file or directory on this machine. */
  default FileSource source(String name, Place place) {
    return FileSource.upload(name, file(name, place));
  }

  /**
   * As {@link #source}, with what a mirror needs to know of its directories.
   *
   * @param fileAbove the name of the files to read in the directories above it
   */
  default WithDirectories sourceWithDirectories(String name, String fileAbove, Place place) {
    return WithDirectories.only(source(name, place));
  }

  /**
   * All files below the named folder on this machine.
   *
   * @param ignoreFile the file in it that lists what to leave out; the empty string when none does
   */
  FileTree folder(String name, String ignoreFile, Place place);

  /** The named template, rendered. */
  Content template(String name, Place place);

  /** The named template, rendered; or the named directory, with its templates rendered. */
  default FileSource templateSource(String name, Place place) {
    return FileSource.upload(name, template(name, place), templateMode(name, place));
  }

  /** Refuses mistakes in an argument, unless the project means them. */
  default void refuse(List<Diagnostic> mistakes) {}

  /** The place of copies of the host's files on this machine. */
  default LocalDestination destination(String written) {
    return new LocalDestination(
        RemotePath.of("/" + written).value(), written.endsWith("/"), new HostName("host"));
  }

  /** The mode of the named template. */
  default FileMode templateMode(String name, Place place) {
    return new FileMode(0644);
  }

  /** An expression such as {@code when} takes, evaluated. */
  boolean holds(Value expression);

  /** The absolute path on the host for one that is relative or begins with {@code ~}. */
  default String absolutePath(String written) {
    return "/" + written;
  }

  /** The directory that an absolute path with {@code ..} leads to on the host, with a slash. */
  default String resolve(String directory) {
    return directory.replace("/..", "") + "/";
  }

  /** Receives each secret that is read, so that no output shows it. */
  default void registerSecret(Secret secret) {}

  /** Returns the value of a variable, if it is set. */
  default Optional<Value> variable(String name) {
    Value found =
        render(new Value.Text("${(%s??)?then([%s], [])}".formatted(name, name), true, Place.NONE));
    return found instanceof Value.Items items
        ? items.list().stream().findFirst()
        : Optional.empty();
  }

  /**
   * An argument of any value, with the files of this machine that it names: the {@code filename} of
   * each mapping in a mapping, as in the parts of a form.
   *
   * @param files those that exist, by name. Only the module can tell whether a name means a file.
   */
  record WithFiles(Value value, Map<String, Content> files) {

    static WithFiles read(Value value, Place place, ArgContext context) {
      Map<String, Content> files = new HashMap<>();
      for (Value part :
          value instanceof Value.Entries parts ? parts.map().values() : List.<Value>of()) {
        if (part instanceof Value.Entries entries
            && entries.get("content").isEmpty()
            && entries.get("filename").orElse(null) instanceof Value.Text name) {
          try {
            files.put(name.text(), context.file(name.text(), place));
          } catch (BadInputException _) {
            // The module reports a file that it needs.
          }
        }
      }
      return new WithFiles(value, files);
    }
  }

  /**
   * An argument that is a mapping whose keys are names of variables.
   *
   * @param values those of the variables that are set
   */
  record ByVariable(Value.Entries mapping, Map<String, Value> values) {
    static ByVariable read(Value.Entries mapping, ArgContext context) {
      Map<String, Value> values = new HashMap<>();
      for (String name : mapping.map().keySet()) {
        if (name.matches("[A-Za-z_]\\w*")) {
          context.variable(name).ifPresent(value -> values.put(name, value));
        }
      }
      return new ByVariable(mapping, values);
    }
  }

  /**
   * An argument that names a file or a directory.
   *
   * @param modes those of its directories that do not have 0755, by their paths in it
   * @param filesAbove the texts of the files that {@link Arg#ignoreFile} names in the directories
   *     above it, by the path that leads from there to it
   */
  record WithDirectories(
      FileSource src, Map<String, FileMode> modes, Map<String, String> filesAbove) {
    static WithDirectories only(FileSource src) {
      return new WithDirectories(src, Map.of(), Map.of());
    }
  }
}
