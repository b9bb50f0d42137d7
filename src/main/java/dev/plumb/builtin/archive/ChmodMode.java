package dev.plumb.builtin.archive;

import dev.plumb.value.FileMode;
import dev.plumb.value.Value;

/** A mode as the operand of chmod. */
record ChmodMode(String mode) {

  /** YAML has already converted a bare 0644 to 420; a bare 644 means its digits. */
  public static ChmodMode of(Value written) {
    if (written instanceof Value.Items) {
      throw new IllegalArgumentException("must be a mode such as \"0644\", but was a list");
    }
    try {
      return new ChmodMode(
          (written instanceof Value.Num ? FileMode.of(written) : written).toString());
    } catch (IllegalArgumentException _) {
      return new ChmodMode(written.toString());
    }
  }
}
