package dev.plumb.engine.hook;

import dev.plumb.engine.event.Event;
import dev.plumb.engine.event.LastApplied;
import dev.plumb.project.playbook.Play;
import java.util.List;

/** The copy of a project that a run comes from. Thread-safe. */
public interface ProjectCheckout {

  /** Describes a run for the records on its hosts. */
  LastApplied describe(Event.RunStarted run);

  /** How an applied revision relates to the checkout. */
  sealed interface Age {
    /** The checkout has all that the revision had. */
    record NotNewer() implements Age {}

    record Newer() implements Age {}

    record Unknown(String why) implements Age {}
  }

  /** Returns whether the repository has the commit of a revision. */
  boolean has(String revision);

  /** Returns whether git can read the whole history of the checkout. */
  boolean hasHistory();

  /** Returns whether each of some playbooks, as {@link #playbook} names them, still exists. */
  boolean hasPlaybooks(String names);

  /** Returns whether the run names or imports each of some playbooks. */
  boolean runs(String names);

  /** Returns the file that contains a play, relative to the project. */
  String fileOf(Play play);

  /** Returns the inventories of the run, relative to the project. */
  String inventory();

  /** Returns whether these are inventories of the project, and the run has others of them. */
  boolean isOtherInventory(String names);

  /** Returns whether this is a file or directory of the project that the checkout does not have. */
  boolean lacksInventory(String name);

  /** Returns all plays of the run, also if this process runs only some. */
  List<Play> plays();

  default RunOwner owner() {
    return new RunOwner(identities().getFirst(), inventory(), playbook());
  }

  /** Returns the playbooks of the run, relative to the project. */
  String playbook();

  /** Returns digests that identify the project, the most lasting one first. */
  List<String> identities();

  /** Returns the commit, and where the checkout is if it has uncommitted changes. */
  String revision();

  Age age(String revision);

  /** As {@link #age}, but asks the remote if the clone cannot tell. */
  Age ageByRemote(String revision);

  /** Returns whether a revision is a clean commit in the history of the checkout. */
  boolean contains(String revision);

  /**
   * Returns whether this is a clean commit that later checkouts can compare better than a revision.
   */
  boolean supersedes(String revision);
}
