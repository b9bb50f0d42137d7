package dev.plumb.host.files;

import dev.plumb.module.Arg;
import dev.plumb.value.FileMode;
import dev.plumb.value.ModeChange;
import dev.plumb.value.UserName;
import java.util.Optional;

/** As {@link Permissions}, of a file that may also have the mode of its source. */
public record CopiedPermissions(
    @Arg(
            doc =
                "Permissions, in octal digits or in words of chmod, or preserve for the mode of src."
                    + " An existing file keeps its own when omitted.",
            example = "'0644'")
        Optional<ModeChange.Copied> mode,
    @Arg(doc = "The user that owns it.", example = "root") Optional<UserName> owner,
    @Arg(doc = "The group it belongs to.", example = "adm") Optional<UserName> group) {

  /** Returns the permissions of a copy of a file with the given mode. */
  public Permissions ofSource(FileMode source) {
    return new Permissions(mode.map(declared -> declared.ofSource(source)), owner, group);
  }

  /** Whether the mode of the source decides. */
  public boolean preservesMode() {
    return mode.filter(declared -> declared.change().isEmpty()).isPresent();
  }
}
