package dev.plumb.host.files;

import dev.plumb.module.Arg;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The parts of a file's SELinux context that a task sets, and its attributes.
 *
 * @param attributes of file systems such as ext4: see {@link ChattrFlags}
 */
public record FileLabels(
    @Arg(doc = "Its SELinux user.", example = "system_u") Optional<String> seuser,
    @Arg(doc = "Its SELinux role.", example = "object_r") Optional<String> serole,
    @Arg(
            doc = "Its SELinux type. A host without SELinux ignores these arguments.",
            example = "httpd_sys_content_t")
        Optional<String> setype,
    @Arg(doc = "Its SELinux level.", example = "s0") Optional<String> selevel,
    @Arg(
            doc =
                "Its attributes, as letters of chattr: with a plus these are added, with a minus"
                    + " removed, otherwise it gets exactly these.",
            example = "+i",
            aliases = "attr")
        Optional<ChattrFlags> attributes) {

  /** Nothing was asked for. */
  public static final FileLabels NONE =
      new FileLabels(
          Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

  public FileLabels {
    for (Optional<String> part : List.of(seuser, serole, setype, selevel)) {
      if (part.isPresent() && !part.get().matches("\\w[\\w.:,-]*")) {
        throw new IllegalArgumentException(
            "must have parts of an SELinux context such as httpd_sys_content_t, but was given \""
                + part.get()
                + "\"");
      }
    }
  }

  public boolean isUnspecified() {
    return equals(NONE);
  }

  boolean hasContext() {
    return !options().isEmpty();
  }

  /** Returns a context with these parts: {@code user:role:type:level}. */
  String appliedTo(String context) {
    String[] parts = (context + ":::").split(":", 4);
    return String.join(
            ":",
            seuser.orElse(parts[0]),
            serole.orElse(parts[1]),
            setype.orElse(parts[2]),
            selevel.orElse(parts[3].replaceFirst(":+$", "")))
        .replaceFirst(":+$", "");
  }

  /** The parts for people. */
  String described() {
    return options().stream()
        .filter(word -> !word.startsWith("-"))
        .collect(Collectors.joining(":"));
  }

  /** The options of chcon. */
  public List<String> options() {
    List<String> options = new ArrayList<>();
    seuser.ifPresent(user -> options.addAll(List.of("-u", user)));
    serole.ifPresent(role -> options.addAll(List.of("-r", role)));
    setype.ifPresent(type -> options.addAll(List.of("-t", type)));
    selevel.ifPresent(level -> options.addAll(List.of("-l", level)));
    return options;
  }
}
