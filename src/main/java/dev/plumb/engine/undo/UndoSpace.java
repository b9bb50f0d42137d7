package dev.plumb.engine.undo;

import dev.plumb.remote.ShellScript;
import dev.plumb.state.Probe;

/** How much a run can save on a host. */
public final class UndoSpace {

  /** For one run and one user. */
  public static final long MAX_BYTES = (long) UndoRecorder.MAX_MEBIBYTES << 20;

  /** The free bytes; the limit if the host does not report them. */
  public static final Probe<Long> FREE =
      Probe.output(ShellScript.of(UndoSpace.class, "free-space.sh").command())
          .map(String::strip)
          .map(text -> text.matches("\\d{1,15}") ? Long.parseLong(text) << 10 : MAX_BYTES);

  private UndoSpace() {}
}
