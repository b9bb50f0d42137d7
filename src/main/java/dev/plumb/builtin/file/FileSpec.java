package dev.plumb.builtin.file;

import dev.plumb.host.files.FileLabels;
import dev.plumb.host.files.LabelledModule;
import dev.plumb.host.files.Permissions;
import dev.plumb.module.Arg;
import dev.plumb.value.ModeChange;
import dev.plumb.value.RemotePath;
import dev.plumb.value.UserName;
import java.util.Optional;

/** What module {@code file} is asked for. */
record FileSpec(
    @Arg(
            doc = "The path to keep.",
            example = "/etc/etcd",
            aliases = {"dest", "name"})
        RemotePath path,
    @Arg(
            doc =
                "The kind of entry. A missing directory is created with its parents."
                    + " When omitted, whatever is there keeps its kind, and must be there.",
            example = "directory")
        Optional<State> state,
    @Arg(
            doc =
                "Permissions, in octal digits or in words of chmod. Also given to parents that are"
                    + " created on the way. For a link: of what it leads to, unless follow is"
                    + " false.",
            example = "'0755'")
        Optional<ModeChange> mode,
    @Arg(doc = "The user that owns it.", example = "etcd") Optional<UserName> owner,
    @Arg(doc = "The group it belongs to.", example = "etcd") Optional<UserName> group,
    @Arg(
            doc =
                "For state link and hard: what the link leads to. For state link it may be relative"
                    + " to the link's directory.",
            example = "/opt/etcd/bin/etcd",
            from = Arg.Source.HOST_PATH)
        Optional<String> src,
    @Arg(doc = "For directories: give mode, owner and group to everything below, too.")
        boolean recurse,
    @Arg(
            doc =
                "For links: create the link even if its target is missing, or if a file or"
                    + " an empty directory is in its place.")
        boolean force,
    @Arg(
            doc = "When the path is a link, keep what it leads to, and not the link itself.",
            defaultValue = "true")
        boolean follow,
    @Arg(
            doc =
                "Set the time of the last modification, or leave it. Default: now for state touch,"
                    + " else preserve.",
            example = "preserve")
        Optional<Time> modificationTime,
    @Arg(
            doc =
                "Set the time of the last access, or leave it. Default: now for state touch, else"
                    + " preserve.",
            example = "preserve")
        Optional<Time> accessTime,
    @Arg(doc = "Accepted for Ansible compatibility; ignored: the module writes no content.")
        boolean unsafeWrites,
    FileLabels labels)
    implements LabelledModule.Labelled {

  /** What a path must be. */
  enum State {
    FILE,
    DIRECTORY,
    LINK,
    HARD,
    TOUCH,
    ABSENT
  }

  /** What touch does to a time. */
  enum Time {
    NOW,
    PRESERVE
  }

  FileSpec {
    boolean link = state.filter(s -> s == State.LINK || s == State.HARD).isPresent();
    if (link && src.isEmpty()) {
      throw new IllegalArgumentException("needs \"src\" for a link: what it leads to");
    }
    if (!link && src.isPresent()) {
      throw new IllegalArgumentException(
          "takes \"src\" only with state link or hard; to bring a file's content there is copy");
    }
    if (recurse && state.filter(s -> s != State.DIRECTORY).isPresent()) {
      throw new IllegalArgumentException("takes \"recurse\" only with state directory");
    }
    if (recurse && labels.attributes().isPresent()) {
      throw new IllegalArgumentException("takes \"attributes\" only without \"recurse\"");
    }
    if (state.filter(s -> s == State.ABSENT).isPresent()) {
      labels = FileLabels.NONE;
    }
    if (recurse && state.isEmpty()) {
      state = Optional.of(State.DIRECTORY);
    }
  }

  @Override
  public boolean labelsTree() {
    return recurse;
  }

  boolean setsModificationTime() {
    return sets(modificationTime);
  }

  boolean setsAccessTime() {
    return sets(accessTime);
  }

  private boolean sets(Optional<Time> time) {
    return time.map(Time.NOW::equals).orElse(state.equals(Optional.of(State.TOUCH)));
  }

  Permissions access() {
    return new Permissions(mode, owner, group);
  }

  /** Where the link leads, from the root; {@code ..} is taken by name, not through other links. */
  String linkTarget() {
    String text = src.orElseThrow();
    StringBuilder path = new StringBuilder();
    for (String part : (text.startsWith("/") ? text : path().parent() + "/" + text).split("/")) {
      if (part.equals("..")) {
        path.setLength(Math.max(0, path.lastIndexOf("/")));
      } else if (!part.isEmpty() && !part.equals(".")) {
        path.append('/').append(part);
      }
    }
    return path.isEmpty() ? "/" : path.toString();
  }
}
