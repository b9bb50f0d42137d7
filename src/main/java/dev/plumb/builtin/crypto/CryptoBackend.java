package dev.plumb.builtin.crypto;

import dev.plumb.module.Arg;
import java.util.Optional;

/** The argument with which Ansible's modules select a library of Python. */
record CryptoBackend(
    @Arg(doc = "Accepted for Ansible compatibility; ignored.", example = "cryptography")
        Optional<PythonLibrary> selectCryptoBackend) {

  enum PythonLibrary {
    AUTO,
    CRYPTOGRAPHY
  }
}
