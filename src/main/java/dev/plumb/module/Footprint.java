package dev.plumb.module;

import dev.plumb.value.RemotePath;
import java.util.List;
import java.util.stream.Stream;

/**
 * The paths, trees and named resources that a task reads and writes on its host.
 *
 * <p>A check uses it to find the tasks whose result depends on a change that is not made yet, an
 * apply to send independent changes in one request, and {@code plumb test} to cause drift. Begin
 * with {@link #NONE} and add to it:
 *
 * {@snippet :
 * Footprint.NONE.writes(spec.target()).needs(Resource.of(Resource.USER, spec.owner()))
 * }
 */
public record Footprint(List<PathUse> paths, List<ResourceUse> resources, Reach reach) {

  /** What the steps change apart from the paths and resources that a footprint names. */
  public enum Reach {
    /** No other files, but they may have other effects, such as a reloaded service. */
    NAMED_FILES,
    /** Nothing: changes of other tasks can go in the same request, before or after them. */
    NOTHING_ELSE,
    /** Files whose paths the arguments do not show, such as those in a home directory. */
    OTHER_FILES,
    /** They install packages, which may bring any file, user, group, service or package. */
    INSTALLS_PACKAGES,
    /** The module declares no footprint. */
    UNDECLARED
  }

  /** The footprint of a task that reads and writes nothing. */
  public static final Footprint NONE = new Footprint(List.of(), List.of(), Reach.NAMED_FILES);

  /** The footprint of a module that declares none: a task counts as a command. */
  public static final Footprint UNDECLARED = new Footprint(List.of(), List.of(), Reach.UNDECLARED);

  public Footprint {
    paths = List.copyOf(paths);
    resources = List.copyOf(resources);
  }

  public Footprint with(PathUse use) {
    return new Footprint(Stream.concat(paths.stream(), Stream.of(use)).toList(), resources, reach);
  }

  public Footprint with(ResourceUse use) {
    return new Footprint(paths, Stream.concat(resources.stream(), Stream.of(use)).toList(), reach);
  }

  public Footprint with(Reach other) {
    return new Footprint(paths, resources, other);
  }

  /** Adds the same access to any number of paths: {@code with(READS, optional.stream())}. */
  public Footprint with(PathUse.Access access, Stream<RemotePath> more) {
    return new Footprint(
        Stream.concat(paths.stream(), more.map(path -> PathUse.of(access, path))).toList(),
        resources,
        reach);
  }

  /** Adds any number of resources. */
  public Footprint with(Stream<ResourceUse> more) {
    return new Footprint(paths, Stream.concat(resources.stream(), more).toList(), reach);
  }

  /** Adds a path that the task depends on only by whether it exists. */
  public Footprint needs(RemotePath path) {
    return with(PathUse.of(PathUse.Access.NEEDS, path));
  }

  /** Adds a resource without which the task cannot work. */
  public Footprint needs(Resource resource) {
    return with(ResourceUse.of(ResourceUse.Access.NEEDS, resource));
  }

  /** Adds a file whose content the task reads. */
  public Footprint reads(RemotePath file) {
    return with(PathUse.of(PathUse.Access.READS, file));
  }

  /** Adds a resource of another task whose state the result depends on. */
  public Footprint reads(Resource resource) {
    return with(ResourceUse.reading(resource));
  }

  /**
   * Adds a file or tree in which a program keeps what the task manages, such as /etc/group. Unlike
   * with {@link #reads(RemotePath)}, only a task that names the path is taken to change it.
   */
  public Footprint storedIn(RemotePath path) {
    return with(PathUse.of(PathUse.Access.NEEDS, path).withTree(true));
  }

  /** Adds a path that the task reads with everything below it. */
  public Footprint readsTree(RemotePath path) {
    return with(PathUse.of(PathUse.Access.READS, path).withTree(true));
  }

  /** Adds a file whose whole content the task keeps as desired. */
  public Footprint writes(RemotePath file) {
    return with(PathUse.of(PathUse.Access.WRITES, file));
  }

  /** Adds a file that the task keeps as desired, or else absent. */
  public Footprint writes(RemotePath file, Presence state) {
    return state == Presence.PRESENT ? writes(file) : removes(file);
  }

  /** Adds a directory in which the task writes any files. */
  public Footprint writesTree(RemotePath directory) {
    return with(PathUse.of(PathUse.Access.WRITES, directory).withTree(true));
  }

  /** Adds a file of which the task keeps a part as desired. */
  public Footprint edits(RemotePath file) {
    return with(PathUse.of(PathUse.Access.EDITS, file));
  }

  /** Adds a path that the task keeps absent. */
  public Footprint removes(RemotePath path) {
    return with(PathUse.of(PathUse.Access.REMOVES, path));
  }

  /** Adds a path that the task may create or change as a side effect. */
  public Footprint affects(RemotePath path) {
    return with(PathUse.of(PathUse.Access.AFFECTS, path));
  }

  /** Adds a resource that the task may create, change or remove as a side effect. */
  public Footprint affects(Resource resource) {
    return with(ResourceUse.of(ResourceUse.Access.AFFECTS, resource));
  }

  /** Adds a resource that the task keeps present or absent. */
  public Footprint manages(Resource resource, Presence state) {
    return with(ResourceUse.of(resource, state));
  }
}
