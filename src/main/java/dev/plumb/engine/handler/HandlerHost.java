package dev.plumb.engine.handler;

import dev.plumb.engine.prepare.PreparedTasks;
import dev.plumb.engine.session.HostSession;
import dev.plumb.engine.vars.HostVars;

/** A host of a play, as handlers need it. */
public interface HandlerHost {

  HostVars vars();

  /** Returns the current session, which writes the markers. */
  HostSession session();

  PreparedTasks prepared();

  HostHandlers handlers();
}
