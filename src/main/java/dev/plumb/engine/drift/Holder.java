package dev.plumb.engine.drift;

import dev.plumb.engine.hook.RunOwner;
import dev.plumb.value.HostName;
import java.util.Optional;
import java.util.Set;

/**
 * Who declares a thing: an owner, for a host of its inventory. Older entries state only the
 * playbook.
 *
 * @param owner a long inventory is replaced by its digest
 * @param machine digests of the host's address and of its first run, as {@code ADDRESS-run-RUN};
 *     empty for the control machine
 */
public record Holder(RunOwner owner, String host, String machine) {

  static final String FIRST_RUN = "-run-";

  public String playbook() {
    return owner.playbook();
  }

  public String project() {
    return owner.project();
  }

  public String inventory() {
    return owner.inventory();
  }

  /** Returns a digest of the run that first wrote this holder into its record, if that is known. */
  Optional<String> firstRun() {
    int at = machine.indexOf(FIRST_RUN);
    return at < 0 ? Optional.empty() : Optional.of(machine.substring(at + FIRST_RUN.length()));
  }

  /**
   * One run writes two hosts into a record only if they share it. On a copied disk, the original is
   * older.
   */
  boolean isSameMachine(Holder other) {
    return machine.split(FIRST_RUN, 2)[0].equals(other.machine.split(FIRST_RUN, 2)[0])
        || (firstRun().isPresent() && firstRun().equals(other.firstRun()));
  }

  boolean isIn(Set<HostName> hosts) {
    return HostName.isValid(host) && hosts.contains(new HostName(host));
  }

  static Holder ofPlaybook(String playbook) {
    return new Holder(new RunOwner("", "", playbook), "", "");
  }

  /** Returns the part of a ledger's key that stands for a holder. */
  static String id(String project, String playbook, Object host) {
    return Digests.fast(project + "\n" + playbook + "\n" + host).substring(0, 12);
  }
}
