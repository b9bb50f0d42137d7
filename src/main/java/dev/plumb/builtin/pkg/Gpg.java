package dev.plumb.builtin.pkg;

/** Reads OpenPGP keys on a host. */
final class Gpg {

  private Gpg() {}
}
