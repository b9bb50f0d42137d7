package dev.plumb.protect.undo;

import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;

/** How much a run can save on a host. */
public final class UndoSpace {

  /** Of the files that one run removes as one user. For replaced ones, the free space decides. */
  public static final long MAX_BYTES = 100 << 20;

  /** The free bytes; the limit if the host does not report them. */
  public static final Probe<Long> FREE =
      Probe.output(ShellScript.of(UndoSpace.class, "free-space.sh").command())
          .map(String::strip)
          .map(text -> text.matches("\\d{1,15}") ? Long.parseLong(text) << 10 : MAX_BYTES);

  private UndoSpace() {}
}
