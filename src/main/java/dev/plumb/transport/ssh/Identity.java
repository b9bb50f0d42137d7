package dev.plumb.transport.ssh;

import java.io.IOException;

/** A key to log in with. It is in a file or held by an agent. */
interface Identity {

  /** For people: {@code key ~/.ssh/id_ed25519}. */
  String description();

  /**
   * Returns the public key or the certificate, as it is sent to a host.
   *
   * @throws KeyFile.LockedException if the key must be unlocked first
   */
  byte[] publicKey() throws IOException;

  /** Returns whether the key signs without the user: an agent may ask for a confirmation. */
  default boolean signsAlone() throws IOException {
    return false;
  }

  /**
   * Signs data.
   *
   * @param algorithm the name of the signature algorithm, for example {@code rsa-sha2-512}
   * @return the signature with its algorithm, as it is sent to a host
   * @throws KeyFile.LockedException if the key must be unlocked first
   */
  byte[] sign(String algorithm, byte[] data) throws IOException;
}
