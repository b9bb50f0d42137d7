package dev.plumb.engine.hook;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.LastApplied;
import java.util.List;

/** The copy of a project that a run comes from. Thread-safe. */
public interface ProjectCheckout {

  /** Describes a run for the records on its hosts. */
  LastApplied describe(Event.RunStarted run);

  /** Returns whether the checkout has a history, and a commit is not in it. */
  boolean lacks(String commit);

  /** Returns the playbooks of the run, relative to the project. */
  String playbook();

  /** Returns digests that identify the project, the most lasting one first. */
  List<String> identities();

  /** Returns the commit, and where the checkout is if it has uncommitted changes. */
  String revision();

  /** Returns whether this checkout may lack what a revision had. */
  boolean lacksRevision(String revision);
}
