package dev.plumb.engine.drift;

/**
 * Who declares a thing: a playbook of a project, for a host of an inventory. Older entries state
 * only the playbook.
 *
 * @param project its most lasting identity
 * @param machine a digest of the host's address
 * @param inventory its paths, or their digest
 */
public record Holder(
    String playbook, String project, String host, String machine, String inventory) {

  static Holder ofPlaybook(String playbook) {
    return new Holder(playbook, "", "", "", "");
  }

  /** Returns the part of a ledger's key that stands for a holder. */
  static String id(String project, String playbook, Object host) {
    return Digests.fast(project + "\n" + playbook + "\n" + host).substring(0, 12);
  }
}
