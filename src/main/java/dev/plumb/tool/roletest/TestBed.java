package dev.plumb.tool.roletest;

import dev.plumb.engine.RunOptions.Mode;
import dev.plumb.engine.event.EventSink;
import dev.plumb.engine.hook.CallObserver;
import dev.plumb.project.playbook.Playbook;
import dev.plumb.remote.RemoteHost;
import dev.plumb.remote.Target;
import java.util.List;

/** The hosts that a role is tested on. */
public interface TestBed {

  /** How far a test may go with a host. */
  enum Consent {
    /** It only runs the playbooks. */
    NONE,
    /** It may also make changes that it can put back exactly, without an apply. */
    REVERSIBLE,
    /** The host exists only for the test. */
    DISPOSABLE
  }

  /** Runs playbooks without any output. */
  void run(List<Playbook> playbooks, Mode mode, CallObserver calls, EventSink events);

  Consent consent(Target target);

  RemoteHost connect(Target target);

  /** Returns whether the user asked to stop. */
  boolean isInterrupted();
}
