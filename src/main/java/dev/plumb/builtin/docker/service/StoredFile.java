package dev.plumb.builtin.docker.service;

import dev.plumb.module.Arg;
import dev.plumb.value.Value;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** A secret or a config of the swarm, which the containers of a service get as a file. */
sealed interface StoredFile {

  /** Returns "Secret" or "Config", with which docker's keys begin. */
  String kind();

  String name();

  Optional<String> id();

  Optional<String> filename();

  String uid();

  String gid();

  String mode();

  /** Returns its key among the ids that a probe has found. */
  default String key() {
    return key(kind(), name());
  }

  static String key(String kind, String name) {
    return kind.toLowerCase(Locale.ROOT) + " " + name;
  }

  /** Returns its entry in docker's ServiceSpec. */
  default Value reference(Map<String, String> ids) {
    Map<String, Value> file = new TreeMap<>();
    file.put("Name", Value.text(filename().orElse(name())));
    file.put("UID", Value.text(uid()));
    file.put("GID", Value.text(gid()));
    file.put("Mode", Value.number(bits(mode())));
    return Value.object(
        kind() + "ID",
        id().orElse(ids.getOrDefault(key(), "")),
        kind() + "Name",
        name(),
        "File",
        Value.map(file));
  }

  /** Reads an integer, or octal digits after a 0. */
  private static int bits(String mode) {
    if (!mode.matches("0[0-7]{0,4}|[1-9][0-9]{0,3}")) {
      throw new IllegalArgumentException(
          "must have a \"mode\" such as 0444, but was given \"" + mode + "\"");
    }
    return Integer.decode(mode);
  }

  /** An element of {@code secrets}. */
  record SecretUse(
      @Arg(doc = "The name of the secret.", example = "token") String secretName,
      @Arg(doc = "Its id. Default: found by the name.", example = "ktnbjxoalbkvbvedmg1urrz8h")
          Optional<String> secretId,
      @Arg(doc = "The name or path of the file. Default: the name in the swarm.", example = "token")
          Optional<String> filename,
      @Arg(doc = "The owner's id.", example = "'33'", defaultValue = "0") String uid,
      @Arg(doc = "The group's id.", example = "'33'", defaultValue = "0") String gid,
      @Arg(
              doc = "The file mode: an integer, or octal digits after a 0.",
              example = "'0400'",
              defaultValue = "0444")
          String mode)
      implements StoredFile {
    public SecretUse {
      bits(mode);
    }

    @Override
    public String kind() {
      return "Secret";
    }

    @Override
    public String name() {
      return secretName;
    }

    @Override
    public Optional<String> id() {
      return secretId;
    }
  }

  /** An element of {@code configs}. */
  record ConfigUse(
      @Arg(doc = "The name of the config.", example = "site") String configName,
      @Arg(doc = "Its id. Default: found by the name.", example = "ktnbjxoalbkvbvedmg1urrz8h")
          Optional<String> configId,
      @Arg(doc = "The name or path of the file. Default: the name in the swarm.", example = "token")
          Optional<String> filename,
      @Arg(doc = "The owner's id.", example = "'33'", defaultValue = "0") String uid,
      @Arg(doc = "The group's id.", example = "'33'", defaultValue = "0") String gid,
      @Arg(
              doc = "The file mode: an integer, or octal digits after a 0.",
              example = "'0400'",
              defaultValue = "0444")
          String mode)
      implements StoredFile {
    public ConfigUse {
      bits(mode);
    }

    @Override
    public String kind() {
      return "Config";
    }

    @Override
    public String name() {
      return configName;
    }

    @Override
    public Optional<String> id() {
      return configId;
    }
  }
}
