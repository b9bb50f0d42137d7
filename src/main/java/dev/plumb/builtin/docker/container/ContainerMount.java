package dev.plumb.builtin.docker.container;

import dev.plumb.builtin.docker.ByteSize;
import dev.plumb.module.Arg;
import dev.plumb.value.RemotePath;
import java.util.Optional;

/** A mount: an element of the argument {@code mounts}. */
record ContainerMount(
    @Arg(doc = "The path in the container.", example = "/data") RemotePath target,
    @Arg(doc = "A path on the host (bind) or the name of a volume.", example = "/srv/data")
        Optional<String> source,
    @Arg(doc = "The type: bind, volume or tmpfs.", example = "bind", defaultValue = "volume")
        Type type,
    @Arg(doc = "Whether the mount is read-only.") boolean readOnly,
    @Arg(doc = "For a bind: the propagation of mounts.", example = "rslave")
        Optional<String> propagation,
    @Arg(doc = "For a tmpfs: its size.", example = "64M") Optional<ByteSize> tmpfsSize,
    @Arg(doc = "For a tmpfs: its mode, in octal.", example = "'1770'") Optional<String> tmpfsMode) {

  enum Type {
    BIND,
    VOLUME,
    TMPFS
  }

  ContainerMount {
    if (tmpfsMode.filter(mode -> !mode.matches("[0-7]{1,5}")).isPresent()) {
      throw new IllegalArgumentException("must have a \"tmpfs_mode\" such as \"1770\"");
    }
    if (type == Type.BIND && source.isEmpty()) {
      throw new IllegalArgumentException("must have a \"source\" for a bind");
    }
  }
}
