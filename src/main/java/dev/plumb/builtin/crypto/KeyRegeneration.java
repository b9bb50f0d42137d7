package dev.plumb.builtin.crypto;

/** What happens to an existing key that differs from the declared one. */
enum KeyRegeneration {
  NEVER,
  FAIL,
  PARTIAL_IDEMPOTENCE,
  FULL_IDEMPOTENCE,
  ALWAYS;

  /** Whether a key of another type or size is replaced. */
  boolean replaces() {
    return this != NEVER && this != FAIL;
  }
}
